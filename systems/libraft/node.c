/* A key/value node on libraft. Writes are commands, and reads wait for a barrier. */
#include "adapter.h"

#include <stdlib.h>
#include <string.h>

#define ELECTION_TIMEOUT_MILLIS 150
#define HEARTBEAT_MILLIS 30
#define NANOS_PER_MILLI 1000000ULL
#define TICK_TIMER 0

/* An I/O request whose callback has not been called yet. */
struct pending {
    struct pending *next;
    enum { SEND, GET_SNAPSHOT, APPEND, TAKE_SNAPSHOT, INSTALL_SNAPSHOT } kind;
    void *request;
    union {
        raft_io_send_cb sent;
        raft_io_snapshot_get_cb got;
        raft_io_append_cb appended;
        raft_io_snapshot_put_cb put;
    };
    /* The last entry that a write covers. */
    raft_index index;
    raft_term term;
};

struct queue {
    struct pending *first, *last;
};

struct node {
    struct raft raft;
    struct raft_io io;
    struct raft_fsm fsm;
    struct storage storage;
    struct labrys_store store;
    raft_io_tick_cb tick;
    raft_io_recv_cb receive;
    unsigned tick_millis;
    raft_term stored_term;
    raft_id stored_vote;
    uint64_t applied_configuration; /* its hash */
    raft_index reported_applied;
    struct queue ready;  /* completed at the end of the current handler */
    struct queue writes; /* completed by syncs, in order */
};

struct address {
    char text[24];
};

static struct address address_of(raft_id id)
{
    struct address address;
    snprintf(address.text, sizeof address.text, "%llu", id);
    return address;
}

static void push(struct queue *queue, struct pending pending)
{
    struct pending *copy = labrys_alloc(sizeof *copy);
    *copy = pending;
    *(queue->first == nullptr ? &queue->first : &queue->last->next) = copy;
    queue->last = copy;
}

static struct pending pop(struct queue *queue)
{
    struct pending pending = *queue->first;
    labrys_free(queue->first);
    queue->first = pending.next;
    return pending;
}

/* Events */

static uint64_t hash_of(unsigned short type, struct raft_buffer data)
{
    /* The library doesn't initialize the data of a barrier. */
    return type == RAFT_BARRIER ? type : labrys_hash(bytes_of(data)) + type;
}

/* The library exports no decoder. After a version byte and a count of 8 bytes, each server has a
 * little-endian ID of 8 bytes, a null-terminated address, and a role byte. */
static void report_configuration(raft_index index, const char *encoded)
{
    struct labrys_nodes voters = {0};
    const char *server = encoded + 1 + sizeof(uint64_t);
    for (int i = 0; i < encoded[1]; i++) {
        const char *role = strchr(server + sizeof(uint64_t), '\0') + 1;
        if (*role == RAFT_VOTER) {
            voters.ids[voters.count++] = server[0];
        }
        server = role + 1;
    }
    labrys_config(index, &voters, nullptr);
}

static void report_entries(const struct node *node, raft_index from)
{
    for (raft_index index = from; index <= storage_last_index(&node->storage); index++) {
        const struct raft_entry *entry = storage_entry(&node->storage, index);
        labrys_entry(index, entry->term, hash_of(entry->type, entry->buf));
        if (entry->type == RAFT_CHANGE) {
            report_configuration(index, entry->buf.base);
        }
    }
}

static enum labrys_role role_of(const struct raft *raft)
{
    if (raft->state == RAFT_CANDIDATE) {
        return raft->candidate_state.in_pre_vote ? LABRYS_PRECANDIDATE : LABRYS_CANDIDATE;
    }
    return raft->state == RAFT_LEADER ? LABRYS_LEADER : LABRYS_FOLLOWER;
}

/* The library has no hooks for state changes, so its public fields are read before each output. */
static void report_state(struct node *node)
{
    const struct raft *raft = &node->raft;
    struct labrys_nodes voters;
    voters.count = 0;
    for (unsigned i = 0; i < raft->configuration.n; i++) {
        if (raft->configuration.servers[i].role == RAFT_VOTER) {
            voters.ids[voters.count++] = (int)raft->configuration.servers[i].id;
        }
    }
    labrys_voters(&voters, nullptr);
    labrys_state(raft->current_term, (int)raft->voted_for, role_of(raft), raft->commit_index);
    /* Barriers and configurations are applied without a call to the state machine. */
    while (node->reported_applied < raft->last_applied) {
        const struct raft_entry *entry = storage_entry(&node->storage, ++node->reported_applied);
        if (entry != nullptr) {
            labrys_apply(node->reported_applied, hash_of(entry->type, entry->buf));
            if (entry->type == RAFT_CHANGE) {
                node->applied_configuration = hash_of(RAFT_CHANGE, entry->buf);
            }
        }
    }
}

static void expect(const struct node *node, const char *property, const char *subject,
                   unsigned long long actual, unsigned long long expected)
{
    if (actual != expected) {
        char text[200];
        snprintf(text, sizeof text, "n%llu has %llu as the %s, instead of %llu", node->raft.id,
                 actual, subject, expected);
        labrys_violation(property, text);
    }
}

/* The library must have passed its state to the storage before it sends a message or returns. */
static void check_storage(struct node *node)
{
    expect(node, "Hard State", "stored term", node->stored_term, node->raft.current_term);
    expect(node, "Hard State", "stored vote", node->stored_vote, node->raft.voted_for);
    expect(node, "Stored Log", "last stored index", storage_last_index(&node->storage),
           raft_last_index(&node->raft));
}

static uint64_t hash_of_configuration(const struct raft_snapshot *snapshot)
{
    struct raft_buffer encoded;
    raft_configuration_encode(&snapshot->configuration, &encoded);
    uint64_t hash = hash_of(RAFT_CHANGE, encoded);
    raft_free(encoded.base);
    return hash;
}

/* A node's own snapshot must describe its last applied entry (Raft paper, §7). */
static void check_snapshot(const struct node *node, const struct raft_snapshot *snapshot)
{
    expect(node, "Stored Snapshot", "index of a snapshot", snapshot->index, node->reported_applied);
    expect(node, "Stored Snapshot", "term of a snapshot", snapshot->term,
           storage_term(&node->storage, snapshot->index));
    if (hash_of_configuration(snapshot) != node->applied_configuration) {
        char text[200];
        snprintf(text, sizeof text,
                 "n%llu stores a snapshot up to entry %llu with a configuration other than the "
                 "last one up to that entry", node->raft.id, snapshot->index);
        labrys_violation("Snapshot Configuration", text);
    }
}

static bool is_pre_vote(const struct raft_request_vote_result *result)
{
#ifdef TO_RAFT_TRIBOOL
    return result->pre_vote == raft_tribool_true;
#else
    return result->pre_vote;
#endif
}

static struct labrys_summary summarize(const struct node *node, const struct raft_message *message)
{
    switch (message->type) {
    case RAFT_IO_REQUEST_VOTE: {
        const struct raft_request_vote *m = &message->request_vote;
        return (struct labrys_summary){m->pre_vote ? "prevote-request" : "vote-request", m->term,
                                       m->last_log_index, m->last_log_term, false};
    }
    case RAFT_IO_REQUEST_VOTE_RESULT: {
        const struct raft_request_vote_result *m = &message->request_vote_result;
        return (struct labrys_summary){is_pre_vote(m) ? "prevote-response" : "vote-response",
                                       m->term, 0, 0, m->vote_granted};
    }
    case RAFT_IO_APPEND_ENTRIES: {
        const struct raft_append_entries *m = &message->append_entries;
        return (struct labrys_summary){"append-request", m->term, m->prev_log_index,
                                       m->prev_log_term, false};
    }
    case RAFT_IO_APPEND_ENTRIES_RESULT: {
        /* A result holds the end of the follower's log rather than the matching index. The two are
         * known to be equal only if that entry came from the current leader. */
        const struct raft_append_entries_result *m = &message->append_entries_result;
        bool ok = m->rejected == 0 && node->raft.state == RAFT_FOLLOWER &&
                  node->raft.follower_state.current_leader.id == message->server_id;
        bool matches = ok && storage_term(&node->storage, m->last_log_index) == m->term;
        return (struct labrys_summary){"append-response", m->term, matches ? m->last_log_index : 0,
                                       0, ok};
    }
    case RAFT_IO_INSTALL_SNAPSHOT: {
        const struct raft_install_snapshot *m = &message->install_snapshot;
        return (struct labrys_summary){"snapshot-request", m->term, m->last_index, m->last_term,
                                       false};
    }
    default:
        return (struct labrys_summary){"timeout-now", message->timeout_now.term, 0, 0, false};
    }
}

/* raft_io */

static int io_init(struct raft_io *io, raft_id id, const char *address) { return 0; }

static void store_vote(struct node *node, raft_term term, raft_id vote)
{
    struct labrys_buffer file = {0};
    labrys_put_number(&file, node->stored_term = term);
    labrys_put_number(&file, node->stored_vote = vote);
    labrys_replace("vote", labrys_contents(&file));
    labrys_fsync();
    labrys_free(file.data);
}

static int io_set_term(struct raft_io *io, raft_term term)
{
    store_vote(io->impl, term, 0);
    return 0;
}

static int io_set_vote(struct raft_io *io, raft_id vote)
{
    struct node *node = io->impl;
    store_vote(node, node->stored_term, vote);
    return 0;
}

static int io_bootstrap(struct raft_io *io, const struct raft_configuration *configuration)
{
    struct node *node = io->impl;
    struct raft_entry entry = {.term = 1, .type = RAFT_CHANGE};
    int error = raft_configuration_encode(configuration, &entry.buf);
    if (error == 0) {
        store_vote(node, 1, 0);
        storage_write(&node->storage, 1, &entry, 1);
        labrys_fsync();
        raft_free(entry.buf.base);
    }
    return error;
}

static int io_load(struct raft_io *io, raft_term *term, raft_id *vote,
                   struct raft_snapshot **snapshot, raft_index *start_index,
                   struct raft_entry *entries[], size_t *entry_count)
{
    struct node *node = io->impl;
    struct storage *storage = &node->storage;
    struct labrys_bytes file = labrys_file("vote");
    *term = node->stored_term = file.size > 0 ? labrys_take_number(&file) : node->stored_term;
    *vote = node->stored_vote = file.size > 0 ? labrys_take_number(&file) : 0;
    *snapshot = storage_snapshot(storage);
    *start_index = storage->offset + 1;

    /* The library takes ownership of the entries, so it gets a copy. */
    struct labrys_buffer encoded = {0};
    unsigned count = 0;
    *entries = nullptr;
    code_entries(&(struct codec){.output = &encoded}, &storage->entries, &storage->count);
    code_entries(&(struct codec){.input = labrys_contents(&encoded)}, entries, &count);
    labrys_free(encoded.data);
    *entry_count = count;

    if (*snapshot != nullptr) {
        labrys_snapshot(storage->snapshot_index, storage->snapshot_term);
        node->applied_configuration = hash_of_configuration(*snapshot);
    }
    report_entries(node, storage->snapshot_index + 1);
    return 0;
}

static int io_start(struct raft_io *io, unsigned millis, raft_io_tick_cb tick,
                    raft_io_recv_cb receive)
{
    struct node *node = io->impl;
    node->tick_millis = millis;
    node->tick = tick;
    node->receive = receive;
    labrys_set_timer(TICK_TIMER, millis * NANOS_PER_MILLI);
    return 0;
}

static int io_send(struct raft_io *io, struct raft_io_send *request,
                   const struct raft_message *message, raft_io_send_cb callback)
{
    struct node *node = io->impl;
    report_state(node);
    if (message->server_id < 1 || message->server_id > LABRYS_MAX_NODES) {
        /* The address is invalid too, and raft_uv would dereference it. */
        labrys_crash("libraft sent a message to an invalid server ID and address");
        return RAFT_NOCONNECTION;
    }
    struct raft_message copy = *message;
    struct labrys_buffer data = {0};
    struct labrys_summary summary = summarize(node, message);
    code_message(&(struct codec){.output = &data}, &copy);
    labrys_send((int)message->server_id, labrys_contents(&data), &summary);
    labrys_free(data.data);
    check_storage(node);
    if (callback != nullptr) {
        push(&node->ready, (struct pending){.kind = SEND, .request = request, .sent = callback});
    }
    return 0;
}

static int io_append(struct raft_io *io, struct raft_io_append *request,
                     const struct raft_entry entries[], unsigned count, raft_io_append_cb callback)
{
    struct node *node = io->impl;
    raft_index first = storage_last_index(&node->storage) + 1;
    report_state(node);
    storage_write(&node->storage, first, entries, count);
    report_entries(node, first);
    push(&node->writes, (struct pending){.kind = APPEND, .request = request, .appended = callback,
                                         .index = first + count - 1,
                                         .term = entries[count - 1].term});
    labrys_sync(0);
    return 0;
}

static int io_truncate(struct raft_io *io, raft_index index)
{
    struct node *node = io->impl;
    report_state(node);
    labrys_truncate(index);
    storage_write(&node->storage, index, nullptr, 0);
    return 0;
}

/* `trailing` is 0 for a snapshot from the leader, which has already replaced the log in memory. */
static int io_snapshot_put(struct raft_io *io, unsigned trailing,
                           struct raft_io_snapshot_put *request,
                           const struct raft_snapshot *snapshot, raft_io_snapshot_put_cb callback)
{
    struct node *node = io->impl;
    report_state(node);
    if (trailing == 0) {
        labrys_snapshot(snapshot->index, snapshot->term);
        node->applied_configuration = hash_of_configuration(snapshot);
    } else {
        check_snapshot(node, snapshot);
    }
    storage_compact(&node->storage, snapshot, trailing);
    push(&node->writes, (struct pending){.kind = trailing == 0 ? INSTALL_SNAPSHOT : TAKE_SNAPSHOT,
                                         .request = request, .put = callback,
                                         .index = snapshot->index, .term = snapshot->term});
    labrys_sync(0);
    return 0;
}

static int io_snapshot_get(struct raft_io *io, struct raft_io_snapshot_get *request,
                           raft_io_snapshot_get_cb callback)
{
    struct node *node = io->impl;
    push(&node->ready, (struct pending){.kind = GET_SNAPSHOT, .request = request, .got = callback});
    return 0;
}

static raft_time io_time(struct raft_io *io) { return labrys_now_nanos() / NANOS_PER_MILLI; }

static int io_random(struct raft_io *io, int min, int max)
{
    return min + (int)(labrys_random() % (uint64_t)(max - min));
}

static void complete(struct node *node, struct pending pending)
{
    switch (pending.kind) {
    case SEND:
        pending.sent(pending.request, 0);
        break;
    case GET_SNAPSHOT:
        pending.got(pending.request, storage_snapshot(&node->storage), 0);
        break;
    case APPEND:
        labrys_durable(pending.index, pending.term);
        pending.appended(pending.request, 0);
        break;
    case TAKE_SNAPSHOT:
    case INSTALL_SNAPSHOT:
        if (pending.kind == TAKE_SNAPSHOT) {
            labrys_snapshot(pending.index, pending.term);
        }
        labrys_durable(pending.index, pending.term);
        pending.put(pending.request, 0);
        break;
    }
}

/* Ends every handler. Callbacks must not run inside the library call that requested them. */
static void finish(struct node *node)
{
    while (node->ready.first != nullptr) {
        complete(node, pop(&node->ready));
    }
    if (node->raft.state == RAFT_UNAVAILABLE) {
        labrys_crash("libraft shut itself down (RAFT_UNAVAILABLE)");
    } else {
        report_state(node);
        check_storage(node);
    }
}

/* raft_fsm */

static int fsm_apply(struct raft_fsm *fsm, const struct raft_buffer *command, void **result)
{
    struct node *node = fsm->data;
    report_state(node);
    node->reported_applied = node->raft.last_applied + 1;
    labrys_apply(node->reported_applied, hash_of(RAFT_COMMAND, *command));
    *result = (void *)labrys_store_execute(&node->store, command->base);
    labrys_digest(node->reported_applied, node->store.digest);
    return 0;
}

static int fsm_snapshot(struct raft_fsm *fsm, struct raft_buffer *buffers[], unsigned *count)
{
    struct node *node = fsm->data;
    struct labrys_buffer snapshot = {0};
    labrys_store_save(&node->store, &snapshot);
    *buffers = labrys_alloc(sizeof **buffers);
    **buffers = (struct raft_buffer){snapshot.data, snapshot.size};
    *count = 1;
    return 0;
}

static int fsm_restore(struct raft_fsm *fsm, struct raft_buffer *snapshot)
{
    struct node *node = fsm->data;
    labrys_store_load(&node->store, bytes_of(*snapshot));
    raft_free(snapshot->base);
    node->reported_applied = node->storage.snapshot_index;
    labrys_restore(node->reported_applied);
    labrys_digest(node->reported_applied, node->store.digest);
    return 0;
}

/* Client and admin requests */

struct call {
    union {
        struct raft_apply apply;
        struct raft_barrier barrier;
    };
    struct node *node;
    uint64_t id;
    raft_index index; /* where its entry must be appended */
    char read[];
};

static void on_applied(struct raft_apply *request, int status, void *result)
{
    struct call *call = (struct call *)request;
    if (status == 0) {
        expect(call->node, "Write Result", "index of a completed command",
               call->node->reported_applied, call->index);
        labrys_ok(call->id, result);
    } else {
        labrys_unknown(call->id, raft_strerror(status));
    }
    labrys_free(call);
}

static void on_barrier(struct raft_barrier *request, int status)
{
    struct call *call = (struct call *)request;
    if (status == 0) {
        report_state(call->node);
        labrys_read(call->id);
        labrys_ok(call->id, labrys_store_execute(&call->node->store, call->read));
    } else {
        labrys_fail(call->id, raft_strerror(status));
    }
    labrys_free(call);
}

static void reject(struct node *node, uint64_t id, int error)
{
    if (error == RAFT_NOTLEADER) {
        raft_id leader;
        const char *address;
        raft_leader(&node->raft, &leader, &address);
        labrys_redirect(id, (int)leader);
    } else {
        labrys_fail(id, raft_strerror(error));
    }
}

static void on_request(void *self, uint64_t id, const char *command)
{
    struct node *node = self;
    bool is_read = strncmp(command, "get ", 4) == 0;
    struct call *call = labrys_alloc(sizeof *call + (is_read ? strlen(command) + 1 : 0));
    call->node = node;
    call->id = id;
    call->index = storage_last_index(&node->storage) + 1;
    struct raft_buffer data = {0};
    int error;
    if (is_read) {
        strcpy(call->read, command);
        error = raft_barrier(&node->raft, &call->barrier, on_barrier);
    } else {
        data = copy_buffer(labrys_string(command));
        error = raft_apply(&node->raft, &call->apply, &data, 1, on_applied);
    }
    if (error != 0) {
        expect(node, "Write Result", "last index after a rejected request",
               storage_last_index(&node->storage), call->index - 1);
        reject(node, id, error);
        labrys_free(data.base);
        labrys_free(call);
    }
    finish(node);
}

static const struct raft_server *find_server(const struct raft *raft, int id)
{
    for (unsigned i = 0; i < raft->configuration.n; i++) {
        if (raft->configuration.servers[i].id == (raft_id)id) {
            return &raft->configuration.servers[i];
        }
    }
    return nullptr;
}

/* Starts the next single-server change towards `voters`. Returns 0 if none is needed. */
static int change_members(struct node *node, const struct labrys_nodes *voters)
{
    struct raft *raft = &node->raft;
    if (raft->state != RAFT_LEADER) {
        return RAFT_NOTLEADER;
    }
    /* The library may keep the request. It is freed when the node stops. */
    struct raft_change *change = labrys_alloc(sizeof *change);
    for (int i = 0; i < voters->count; i++) {
        raft_id id = (raft_id)voters->ids[i];
        const struct raft_server *server = find_server(raft, voters->ids[i]);
        if (server == nullptr || server->role != RAFT_VOTER) {
            int error = server == nullptr ? raft_add(raft, change, id, address_of(id).text, nullptr)
                                       : raft_assign(raft, change, id, RAFT_VOTER, nullptr);
            return error == 0 ? RAFT_BUSY : error;
        }
    }
    for (unsigned i = 0; i < raft->configuration.n; i++) {
        raft_id id = raft->configuration.servers[i].id;
        if (!labrys_contains(voters, (int)id)) {
            int error = raft_remove(raft, change, id, nullptr);
            return error == 0 ? RAFT_BUSY : error;
        }
    }
    return 0;
}

static void on_members_committed(struct raft_barrier *request, int status)
{
    struct call *call = (struct call *)request;
    if (status == 0) {
        labrys_ok(call->id, nullptr);
    } else {
        labrys_unknown(call->id, raft_strerror(status));
    }
    labrys_free(call);
}

static void on_members(void *self, uint64_t id, const struct labrys_nodes *voters,
                       const struct labrys_nodes *learners)
{
    struct node *node = self;
    int error = change_members(node, voters);
    if (error == 0) {
        /* Until a barrier commits, another node may still commit an earlier leader's change. */
        struct call *call = labrys_alloc(sizeof *call);
        call->id = id;
        error = raft_barrier(&node->raft, &call->barrier, on_members_committed);
    }
    if (error != 0) {
        reject(node, id, error);
    }
    finish(node);
}

static void on_transfer(void *self, uint64_t id, int target)
{
    struct node *node = self;
    struct raft_transfer *transfer = labrys_alloc(sizeof *transfer);
    int error = raft_transfer(&node->raft, transfer, (raft_id)target, nullptr);
    if (error == 0) {
        labrys_ok(id, nullptr);
    } else {
        reject(node, id, error);
    }
    finish(node);
}

/* Other inputs */

static void on_message(void *self, int from, struct labrys_bytes data)
{
    struct node *node = self;
    struct address address = address_of((raft_id)from);
    struct raft_message message;
    memset(&message, 0, sizeof message);
    message.server_id = (raft_id)from;
    message.server_address = address.text;
    code_message(&(struct codec){.input = data}, &message);
    node->receive(&node->io, &message);
    finish(node);
}

static void on_timer(void *self, int timer)
{
    struct node *node = self;
    labrys_set_timer(TICK_TIMER, node->tick_millis * NANOS_PER_MILLI);
    node->tick(&node->io);
    finish(node);
}

static void on_synced(void *self, uint64_t sync)
{
    struct node *node = self;
    complete(node, pop(&node->writes));
    finish(node);
}

static int bootstrap(struct node *node, const struct labrys_nodes *voters)
{
    struct raft_configuration configuration;
    raft_configuration_init(&configuration);
    for (int i = 0; i < voters->count; i++) {
        raft_id id = (raft_id)voters->ids[i];
        raft_configuration_add(&configuration, id, address_of(id).text, RAFT_VOTER);
    }
    int error = raft_bootstrap(&node->raft, &configuration);
    raft_configuration_close(&configuration);
    return error;
}

static unsigned positive_setting(const char *name)
{
    char *end;
    long value = strtol(labrys_setting(name), &end, 10);
    if (value < 1 || value > INT32_MAX || *end != '\0') {
        fprintf(stderr, "the setting %s must be a positive number\n", name);
        exit(2);
    }
    return (unsigned)value;
}

static void print_trace(struct raft_tracer *tracer, const char *file, int line, const char *message)
{
    (void)tracer;
    labrys_print("%s:%d %s", file, line, message);
}

static void configure(struct raft *raft)
{
    raft_set_election_timeout(raft, ELECTION_TIMEOUT_MILLIS);
    raft_set_heartbeat_timeout(raft, HEARTBEAT_MILLIS);
    raft_set_install_snapshot_timeout(raft, 2 * ELECTION_TIMEOUT_MILLIS);
    raft_set_max_catch_up_round_duration(raft, 5 * ELECTION_TIMEOUT_MILLIS);
    raft_set_pre_vote(raft, strcmp(labrys_setting("pre-vote"), "true") == 0);
    raft_set_snapshot_threshold(raft, positive_setting("snapshot-threshold"));
    raft_set_snapshot_trailing(raft, positive_setting("snapshot-trailing"));
}

static void *on_start(int id, const struct labrys_nodes *initial_voters)
{
    struct node *node = labrys_alloc(sizeof *node);
    node->io = (struct raft_io){
        .version = 1, .impl = node, .init = io_init, .load = io_load, .start = io_start,
        .bootstrap = io_bootstrap, .set_term = io_set_term, .set_vote = io_set_vote,
        .send = io_send, .append = io_append, .truncate = io_truncate,
        .snapshot_put = io_snapshot_put, .snapshot_get = io_snapshot_get, .time = io_time,
        .random = io_random};
    node->fsm = (struct raft_fsm){.version = 1, .data = node, .apply = fsm_apply,
                                  .snapshot = fsm_snapshot, .restore = fsm_restore};
    storage_open(&node->storage);
    bool is_empty = storage_last_index(&node->storage) == 0;
    struct address address = address_of((raft_id)id);
    int error = raft_init(&node->raft, &node->io, &node->fsm, (raft_id)id, address.text);
    if (strcmp(labrys_setting("log-level"), "debug") == 0) {
        static struct raft_tracer tracer = {.enabled = true, .emit = print_trace};
        node->raft.tracer = &tracer;
    }
    if (error == 0 && is_empty && labrys_contains(initial_voters, id)) {
        error = bootstrap(node, initial_voters);
    }
    if (error == 0) {
        configure(&node->raft);
        error = raft_start(&node->raft);
    }
    if (error == 0) {
        finish(node);
    } else {
        labrys_crash("libraft failed to start: %s", raft_strerror(error));
    }
    return node;
}

/* The library allocates from its node's memory, so a crashed node needs no orderly shutdown. */

static void *heap_malloc(void *data, size_t size) { return labrys_alloc(size); }

static void heap_free(void *data, void *memory) { labrys_free(memory); }

static void *heap_calloc(void *data, size_t count, size_t size) { return labrys_alloc(count * size); }

static void *heap_realloc(void *data, void *memory, size_t size)
{
    return labrys_realloc(memory, size);
}

int main(void)
{
    static struct raft_heap heap = {
        .malloc = heap_malloc, .free = heap_free, .calloc = heap_calloc, .realloc = heap_realloc};
    raft_heap_set(&heap);
    return labrys_main(&(struct labrys_handlers){
        .features = "state log apply durable messages members config-at-append transfer",
        .start = on_start, .request = on_request, .message = on_message, .timer = on_timer,
        .synced = on_synced, .members = on_members, .transfer = on_transfer});
}
