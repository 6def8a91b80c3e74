/* Connects libraft to the simulator. The adapter replaces the library's libuv backend (raft_uv) with
 * its own raft_io, so the consensus code is tested, but not the library's file and wire formats. */
#ifndef ADAPTER_H
#define ADAPTER_H

#include "labrys.h"

#include <raft.h>

static inline struct labrys_bytes bytes_of(struct raft_buffer buffer)
{
    return (struct labrys_bytes){buffer.base, buffer.len};
}

/* codec.c */

/* Encodes into `output` if it is set, and otherwise decodes from `input`. Decoding fills a zeroed
 * value, and allocates memory as the library expects to receive it. */
struct codec {
    struct labrys_buffer *output;
    struct labrys_bytes input;
};

struct raft_buffer copy_buffer(struct labrys_bytes bytes);
void code_entries(struct codec *codec, struct raft_entry **entries, unsigned *count);
void code_snapshot(struct codec *codec, struct raft_snapshot *snapshot);
void code_message(struct codec *codec, struct raft_message *message);

/* storage.c */

/* A copy of the log and the snapshot, including the writes that are not durable yet. */
struct storage {
    struct labrys_buffer snapshot; /* encoded; empty if there is none */
    raft_index snapshot_index;
    raft_term snapshot_term;
    raft_index offset; /* the index before the first entry */
    struct raft_entry *entries;
    unsigned count, capacity;
};

static inline raft_index storage_last_index(const struct storage *storage)
{
    return storage->offset + storage->count;
}

/* Returns nullptr if the entry is missing or compacted. */
const struct raft_entry *storage_entry(const struct storage *storage, raft_index index);
/* Returns 0 if the term is unknown. */
raft_term storage_term(const struct storage *storage, raft_index index);
/* Returns nullptr if there is no snapshot. The caller owns the result. */
struct raft_snapshot *storage_snapshot(const struct storage *storage);

void storage_open(struct storage *storage);
/* Replaces the entries from `index` on. */
void storage_write(struct storage *storage, raft_index index, const struct raft_entry *entries,
                   unsigned count);
/* Keeps `trailing` entries up to the snapshot and all later ones; or none, if `trailing` is 0. */
void storage_compact(struct storage *storage, const struct raft_snapshot *snapshot,
                     unsigned trailing);

#endif
