/* The format of messages, entries and snapshots. Each function both encodes and decodes. */
#include "adapter.h"

#include <string.h>

#define NUMBER(field) ((field) = code_number(codec, (field)))

/* Messages have a version since 0.17. */
#ifdef RAFT_REQUEST_VOTE_VERSION
#define VERSION(message, current) ((message).version = (current))
#else
#define VERSION(message, current)
#endif

static uint64_t code_number(struct codec *codec, uint64_t number)
{
    if (codec->output == nullptr) {
        return labrys_take_number(&codec->input);
    }
    labrys_put_number(codec->output, number);
    return number;
}

static struct labrys_bytes code_bytes(struct codec *codec, struct labrys_bytes bytes)
{
    if (codec->output == nullptr) {
        labrys_take_record(&codec->input, &bytes);
    } else {
        labrys_put_record(codec->output, bytes);
    }
    return bytes;
}

struct raft_buffer copy_buffer(struct labrys_bytes bytes)
{
    return (struct raft_buffer){memcpy(labrys_alloc(bytes.size), bytes.data, bytes.size), bytes.size};
}

static void code_buffer(struct codec *codec, struct raft_buffer *buffer)
{
    struct labrys_bytes bytes = code_bytes(codec, bytes_of(*buffer));
    if (codec->output == nullptr) {
        *buffer = copy_buffer(bytes);
    }
}

/* Decoded entries point into one batch, which is a copy of the remaining input. */
void code_entries(struct codec *codec, struct raft_entry **entries, unsigned *count)
{
    void *batch = nullptr;
    if (NUMBER(*count) > 0 && codec->output == nullptr) {
        *entries = labrys_alloc(*count * sizeof **entries);
        codec->input.data = batch = copy_buffer(codec->input).base;
    }
    for (unsigned i = 0; i < *count; i++) {
        struct raft_entry entry = (*entries)[i];
        NUMBER(entry.term);
        NUMBER(entry.type);
        struct labrys_bytes data = code_bytes(codec, bytes_of(entry.buf));
        if (batch != nullptr) {
            entry.buf = (struct raft_buffer){(void *)data.data, data.size};
            entry.batch = batch;
            (*entries)[i] = entry;
        }
    }
}

static void code_configuration(struct codec *codec, struct raft_configuration *configuration)
{
    uint64_t count = code_number(codec, configuration->n);
    for (uint64_t i = 0; i < count; i++) {
        struct raft_server server = {.address = ""};
        if (codec->output != nullptr) {
            server = configuration->servers[i];
        }
        NUMBER(server.id);
        NUMBER(server.role);
        struct labrys_bytes address = code_bytes(codec, labrys_string(server.address));
        if (codec->output == nullptr) {
            raft_configuration_add(configuration, server.id, (const char *)address.data, server.role);
        }
    }
}

void code_snapshot(struct codec *codec, struct raft_snapshot *snapshot)
{
    if (codec->output == nullptr) {
        snapshot->bufs = labrys_alloc(sizeof *snapshot->bufs);
        snapshot->n_bufs = 1;
    }
    NUMBER(snapshot->index);
    NUMBER(snapshot->term);
    NUMBER(snapshot->configuration_index);
    code_configuration(codec, &snapshot->configuration);
    code_buffer(codec, &snapshot->bufs[0]);
}

void code_message(struct codec *codec, struct raft_message *message)
{
    switch (NUMBER(message->type)) {
    case RAFT_IO_REQUEST_VOTE:
        VERSION(message->request_vote, RAFT_REQUEST_VOTE_VERSION);
        NUMBER(message->request_vote.term);
        NUMBER(message->request_vote.candidate_id);
        NUMBER(message->request_vote.last_log_index);
        NUMBER(message->request_vote.last_log_term);
        NUMBER(message->request_vote.disrupt_leader);
        NUMBER(message->request_vote.pre_vote);
        break;
    case RAFT_IO_REQUEST_VOTE_RESULT:
        VERSION(message->request_vote_result, RAFT_REQUEST_VOTE_RESULT_VERSION);
        NUMBER(message->request_vote_result.term);
        NUMBER(message->request_vote_result.vote_granted);
        NUMBER(message->request_vote_result.pre_vote);
        break;
    case RAFT_IO_APPEND_ENTRIES:
        VERSION(message->append_entries, RAFT_APPEND_ENTRIES_VERSION);
        NUMBER(message->append_entries.term);
        NUMBER(message->append_entries.prev_log_index);
        NUMBER(message->append_entries.prev_log_term);
        NUMBER(message->append_entries.leader_commit);
        code_entries(codec, &message->append_entries.entries, &message->append_entries.n_entries);
        break;
    case RAFT_IO_APPEND_ENTRIES_RESULT:
        VERSION(message->append_entries_result, RAFT_APPEND_ENTRIES_RESULT_VERSION);
        NUMBER(message->append_entries_result.term);
        NUMBER(message->append_entries_result.rejected);
        NUMBER(message->append_entries_result.last_log_index);
#if RAFT_APPEND_ENTRIES_RESULT_VERSION > 0
        NUMBER(message->append_entries_result.features);
#endif
        break;
    case RAFT_IO_INSTALL_SNAPSHOT:
        VERSION(message->install_snapshot, RAFT_INSTALL_SNAPSHOT_VERSION);
        NUMBER(message->install_snapshot.term);
        NUMBER(message->install_snapshot.last_index);
        NUMBER(message->install_snapshot.last_term);
        NUMBER(message->install_snapshot.conf_index);
        code_configuration(codec, &message->install_snapshot.conf);
        code_buffer(codec, &message->install_snapshot.data);
        break;
    case RAFT_IO_TIMEOUT_NOW:
        VERSION(message->timeout_now, RAFT_TIMEOUT_NOW_VERSION);
        NUMBER(message->timeout_now.term);
        NUMBER(message->timeout_now.last_log_index);
        NUMBER(message->timeout_now.last_log_term);
        break;
    }
}
