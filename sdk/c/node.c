/* An example to replace with your Raft. It doesn't replicate: node 1 logs and executes all
 * requests, and the other nodes redirect clients to it. See labrys.h for messages, timers and the
 * events that enable Raft's invariants. */
#include "labrys.h"

#include <string.h>

#define PRIMARY 1

struct node {
    int id;
    struct labrys_store store;
};

static void *start(int id, const struct labrys_nodes *initial_voters)
{
    (void)initial_voters;
    struct node *node = labrys_alloc(sizeof *node);
    node->id = id;

    struct labrys_bytes log = labrys_file("log"), rest = log, record;
    while (labrys_take_record(&rest, &record)) {
        labrys_store_execute(&node->store, (const char *)record.data);
    }
    if (rest.size > 0) {
        /* A power loss has torn the last record. Remove it before appending more. */
        labrys_replace("log", (struct labrys_bytes){log.data, log.size - rest.size});
    }
    return node;
}

static void request(void *self, uint64_t request, const char *command)
{
    struct node *node = self;
    if (node->id != PRIMARY) {
        labrys_redirect(request, PRIMARY);
        return;
    }
    if (strncmp(command, "get ", 4) != 0) {
        struct labrys_buffer record = {0};
        labrys_put_record(&record, labrys_string(command));
        labrys_append("log", labrys_contents(&record));
        labrys_free(record.data);
        /* Without this line, a hunt finds lost writes. */
        labrys_fsync();
    }
    labrys_ok(request, labrys_store_execute(&node->store, command));
}

int main(void)
{
    return labrys_main(&(struct labrys_handlers){.start = start, .request = request});
}
