/* Runs a C node in the Labrys simulator (see docs/reference/simulator-protocol.md).
 *
 * One process hosts all nodes, and calls one handler at a time. The functions below act on the node
 * whose handler is running. A node must be deterministic: don't use threads, system clocks, real
 * files, rand() or global state. An abort or a segmentation fault is reported as a crash. */
#ifndef LABRYS_H
#define LABRYS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define LABRYS_MAX_NODES 64
#define LABRYS_PRINTF __attribute__((format(printf, 1, 2)))

/* Bytes that belong to someone else. The arguments of a handler are valid until it returns. */
struct labrys_bytes {
    const unsigned char *data;
    size_t size;
};

/* A set of nodes, which are numbered from 1. */
struct labrys_nodes {
    int count;
    int ids[LABRYS_MAX_NODES];
};

struct labrys_handlers {
    /* The events and admin requests that the node supports, such as "state log apply". */
    const char *features;
    /* Recovers a node from its files. The result is the first argument of the other handlers. */
    void *(*start)(int id, const struct labrys_nodes *initial_voters);
    /* "get KEY", "put KEY VALUE" or "cas KEY OLD NEW". Reply now or in a later handler. */
    void (*request)(void *node, uint64_t request, const char *command);

    /* The remaining handlers are optional. */
    void (*message)(void *node, int from, struct labrys_bytes data);
    void (*timer)(void *node, int timer);
    void (*synced)(void *node, uint64_t sync);
    /* There are learners only with the feature "learners". */
    void (*members)(void *node, uint64_t request, const struct labrys_nodes *voters,
                    const struct labrys_nodes *learners);
    void (*transfer)(void *node, uint64_t request, int target);
    void (*snapshot)(void *node, uint64_t request);
    void (*campaign)(void *node, uint64_t request);
    /* A connection has ended: after labrys_close() if it is complete, or else refused or broken. */
    void (*closed)(void *node, uint64_t connection, bool is_complete);
    /* Called when the node crashes or the run ends, to free memory that came from malloc(). */
    void (*stop)(void *node);
};

/* Serves the simulator until it disconnects. Returns the exit code for main(), or exits
 * if it can't connect. */
int labrys_main(const struct labrys_handlers *handlers);

/* Environment */

uint64_t labrys_now_nanos(void);
uint64_t labrys_random(void);
/* Only during start: a setting of the system file, and the contents of a file (empty if absent). */
const char *labrys_setting(const char *name);
struct labrys_bytes labrys_file(const char *name);

/* Zeroed memory that is freed automatically when the node stops. These never return NULL. */
void *labrys_alloc(size_t size);
void *labrys_realloc(void *memory, size_t size);
void labrys_free(void *memory);

/* Outputs. They are performed in order, and the node may crash between any two. */

/* Describes a message to the invariants, for the feature "messages". */
struct labrys_summary {
    const char *kind; /* such as "vote-request" or "append-response" */
    uint64_t term, index, log_term; /* the index is -1 in a request that names no entry */
    bool ok;
};

/* The summary may be NULL. */
void labrys_send(int to, struct labrys_bytes data, const struct labrys_summary *summary);
/* Puts the next message on a connection, whose messages arrive in order and at most once. After one
 * is lost, no other arrives, and the handler `closed` is called. */
void labrys_via(uint64_t connection);
/* Asks for a call of `closed` when all messages of a connection have arrived. */
void labrys_close(uint64_t connection);

/* The result is NULL for a put or an admin request. */
void labrys_ok(uint64_t request, const char *result);
/* The request has not taken effect and never will. The leader is 0 if unknown. */
void labrys_fail(uint64_t request, const char *reason);
void labrys_redirect(uint64_t request, int leader);
/* The request may take effect. */
void labrys_unknown(uint64_t request, const char *reason);

void labrys_set_timer(int timer, uint64_t delay_nanos);
void labrys_cancel_timer(int timer);

/* Writes are not durable until they are synced. A replace is atomic, and an append may be torn. */
void labrys_append(const char *file, struct labrys_bytes data);
void labrys_replace(const char *file, struct labrys_bytes data);
void labrys_delete(const char *file);
/* Starts to sync all earlier writes. The handler `synced` is called when they are durable. */
void labrys_sync(uint64_t sync);
/* Syncs all earlier writes. Later outputs and inputs wait for it. */
void labrys_fsync(void);
/* These cover only one file, as on a real disk. */
void labrys_sync_file(uint64_t sync, const char *file);
void labrys_fsync_file(const char *file);

/* Adds a line to the trace. */
LABRYS_PRINTF void labrys_print(const char *format, ...);
/* Reports a fatal error of the node, which ends the run. This function returns. */
LABRYS_PRINTF void labrys_crash(const char *format, ...);
/* The same for an error of the adapter, such as an invalid setting. It is not a finding. */
LABRYS_PRINTF void labrys_abort(const char *format, ...);

/* Events. Report an event before any message or reply that depends on it. */

enum labrys_role { LABRYS_FOLLOWER, LABRYS_PRECANDIDATE, LABRYS_CANDIDATE, LABRYS_LEADER };

/* These two report only changes, so you can call them often. The vote is 0 for none. */
void labrys_state(uint64_t term, int vote, enum labrys_role role, uint64_t commit_index);
/* `outgoing` is the old configuration of joint consensus, or NULL. */
void labrys_voters(const struct labrys_nodes *voters, const struct labrys_nodes *outgoing);

void labrys_entry(uint64_t index, uint64_t term, uint64_t hash);
/* The entry just reported changes the configuration. NULL is an empty list. */
void labrys_config(uint64_t index, const struct labrys_nodes *voters,
                   const struct labrys_nodes *outgoing);
void labrys_truncate(uint64_t index);
void labrys_snapshot(uint64_t index, uint64_t term);
void labrys_durable(uint64_t index, uint64_t term);
void labrys_apply(uint64_t index, uint64_t hash);
void labrys_restore(uint64_t index);
void labrys_digest(uint64_t index, uint64_t hash);
void labrys_read(uint64_t request);
void labrys_read_at(uint64_t request, uint64_t index);
void labrys_execute(uint64_t session, uint64_t sequence, uint64_t index);
void labrys_violation(const char *property, const char *evidence);

/* Helpers */

uint64_t labrys_hash(struct labrys_bytes data);
bool labrys_contains(const struct labrys_nodes *nodes, int id);
/* Returns the bytes of a string, including its terminator. */
struct labrys_bytes labrys_string(const char *text);

/* A growing buffer. Initialize it with {0}, and release `data` with labrys_free(). */
struct labrys_buffer {
    unsigned char *data;
    size_t size, capacity;
};

struct labrys_bytes labrys_contents(const struct labrys_buffer *buffer);
void labrys_put_number(struct labrys_buffer *buffer, uint64_t number);
/* Appends the size of a record, and then the record. */
void labrys_put_record(struct labrys_buffer *buffer, struct labrys_bytes record);

/* Consumes a number. Aborts if there is none. */
uint64_t labrys_take_number(struct labrys_bytes *input);
/* Consumes a record. Returns false, and consumes nothing, at the end or at a torn record. */
bool labrys_take_record(struct labrys_bytes *input, struct labrys_bytes *record);

/* A key/value state machine. Initialize it with {0}. */
struct labrys_store {
    struct labrys_pair *pairs;
    size_t count;
    uint64_t digest; /* the hash of the contents, for labrys_digest() */
};

/* Executes a request. Returns the result for labrys_ok(), which is valid until the next change. */
const char *labrys_store_execute(struct labrys_store *store, const char *command);
void labrys_store_save(const struct labrys_store *store, struct labrys_buffer *snapshot);
void labrys_store_load(struct labrys_store *store, struct labrys_bytes snapshot);

#endif
