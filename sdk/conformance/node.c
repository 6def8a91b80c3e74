/* The conformance node of the C client. vectors.txt specifies its behavior. */
#include "labrys.h"

#include <inttypes.h>
#include <string.h>

static struct labrys_bytes bytes(const char *text)
{
    return (struct labrys_bytes){(const unsigned char *)text, strlen(text)};
}

static void recover(void)
{
    struct labrys_bytes log = labrys_file("log"), torn = log, record;
    while (labrys_take_record(&torn, &record)) {
    }
    if (torn.size > 0) {
        labrys_replace("log", (struct labrys_bytes){log.data, log.size - torn.size});
    }
    while (labrys_take_record(&log, &record)) {
        labrys_print("%.*s", (int)record.size, record.data);
    }
}

static void *start(int id, const struct labrys_nodes *voters)
{
    labrys_print("node %d starts at %" PRIu64, id, labrys_now_nanos());
    labrys_voters(voters, NULL);
    if (id == 2) {
        labrys_replace("text", bytes(labrys_setting("text")));
        labrys_replace("data", labrys_file("data"));
    }
    recover();
    return labrys_alloc(sizeof(struct labrys_store));
}

static void message(void *node, int from, struct labrys_bytes data) { labrys_send(from, data, NULL); }

static void timer(void *node, int id) { labrys_set_timer(id, labrys_now_nanos()); }

static void synced(void *node, uint64_t id) { labrys_sync(id); }

static void transfer(void *node, uint64_t id, int target) { labrys_redirect(id, target); }

static void snapshot(void *node, uint64_t id) { labrys_ok(id, NULL); }

static void campaign(void *node, uint64_t id) { labrys_fail(id, "campaign"); }

static void closed(void *node, uint64_t id, bool is_complete)
{
    labrys_via(id);
    labrys_send(is_complete ? 3 : 2, bytes(""), NULL);
    labrys_close(id);
}

static void members(void *node, uint64_t id, const struct labrys_nodes *voters,
                    const struct labrys_nodes *learners)
{
    labrys_voters(voters, learners);
    labrys_ok(id, NULL);
}

static void texts(uint64_t id, const char *text)
{
    labrys_ok(id, text);
    labrys_fail(id, text);
    labrys_unknown(id, text);
    labrys_print("%s", text);
}

static void outputs(void)
{
    labrys_send(2, bytes("hi"), &(struct labrys_summary){"vote-request", 3, 4, 2, false});
    labrys_send(2, bytes(""), &(struct labrys_summary){"append-request", 3, -1, 0, false});
    labrys_send(2, bytes(""), &(struct labrys_summary){"append-response", 3, 4, 0, true});
    labrys_set_timer(1, 0);
    labrys_cancel_timer(1);
    labrys_append("log", bytes("hi"));
    labrys_delete("log");
    labrys_fsync();
    labrys_sync_file(1, "log");
    labrys_fsync_file("log");
}

static void events(uint64_t id)
{
    labrys_state(0, 0, LABRYS_FOLLOWER, 0);
    labrys_state(1, -1, LABRYS_PRECANDIDATE, -1);
    labrys_state(2, 1, LABRYS_CANDIDATE, 3);
    labrys_state(INT64_MAX, 1, LABRYS_LEADER, 3);
    labrys_voters(&(struct labrys_nodes){2, {1, 2}}, &(struct labrys_nodes){1, {3}});
    labrys_entry(4, 2, UINT64_MAX);
    labrys_config(4, &(struct labrys_nodes){2, {1, 2}}, &(struct labrys_nodes){1, {3}});
    labrys_config(4, NULL, NULL);
    labrys_truncate(4);
    labrys_snapshot(3, 2);
    labrys_durable(3, 2);
    labrys_apply(4, UINT64_C(1) << 63);
    labrys_restore(3);
    labrys_digest(4, UINT64_MAX);
    labrys_read(id);
    labrys_execute(5, 6, 4);
    labrys_violation("My Own Rule", "two\nlines");
}

static void restore(struct labrys_store *store)
{
    uint64_t digest = store->digest;
    struct labrys_buffer saved = {0};
    labrys_store_save(store, &saved);
    labrys_store_execute(store, "put stale 1");
    labrys_print(store->digest == digest ? "true" : "false");
    labrys_store_load(store, labrys_contents(&saved));
    labrys_print(store->digest == digest ? "true" : "false");
}

static bool begins(const char *text, const char *prefix)
{
    return strncmp(text, prefix, strlen(prefix)) == 0;
}

static void request(void *store, uint64_t id, const char *command)
{
    if (begins(command, "texts")) {
        texts(id, "");
        texts(id, "two\nlines");
    } else if (begins(command, "outputs")) {
        outputs();
    } else if (begins(command, "crash")) {
        labrys_crash("on purpose");
    } else if (begins(command, "abort")) {
        labrys_abort("on purpose");
    } else if (begins(command, "events")) {
        events(id);
    } else if (begins(command, "hash")) {
        labrys_digest(0, labrys_hash(bytes("foobar")));
    } else if (begins(command, "get") || begins(command, "put") || begins(command, "cas")) {
        labrys_ok(id, labrys_store_execute(store, command));
    } else if (begins(command, "restore")) {
        restore(store);
    } else if (begins(command, "records")) {
        struct labrys_buffer records = {0};
        labrys_put_record(&records, bytes("abc"));
        labrys_put_record(&records, bytes("defg"));
        labrys_append("log", labrys_contents(&records));
    } else {
        labrys_print("%s", command);
        labrys_ok(id, command);
    }
}

int main(void)
{
    return labrys_main(&(struct labrys_handlers){
        .features = "state members",
        .start = start,
        .request = request,
        .message = message,
        .timer = timer,
        .synced = synced,
        .members = members,
        .transfer = transfer,
        .snapshot = snapshot,
        .campaign = campaign,
        .closed = closed,
    });
}
