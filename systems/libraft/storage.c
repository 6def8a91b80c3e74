/* Stores the latest snapshot and the log in two files. Each record of the log holds an index and the
 * entries from that index on. */
#include "adapter.h"

#include <string.h>

#define LOG "log"
#define SNAPSHOT "snapshot"

const struct raft_entry *storage_entry(const struct storage *storage, raft_index index)
{
    return index > storage->offset && index <= storage_last_index(storage)
               ? &storage->entries[index - storage->offset - 1]
               : nullptr;
}

raft_term storage_term(const struct storage *storage, raft_index index)
{
    const struct raft_entry *entry = storage_entry(storage, index);
    if (entry != nullptr) {
        return entry->term;
    }
    return index == storage->snapshot_index ? storage->snapshot_term : 0;
}

struct raft_snapshot *storage_snapshot(const struct storage *storage)
{
    if (storage->snapshot.size == 0) {
        return nullptr;
    }
    struct raft_snapshot *snapshot = labrys_alloc(sizeof *snapshot);
    code_snapshot(&(struct codec){.input = labrys_contents(&storage->snapshot)}, snapshot);
    return snapshot;
}

static void set_entries(struct storage *storage, raft_index index, const struct raft_entry *entries,
                        unsigned count)
{
    while (storage->count > 0 && storage_last_index(storage) >= index) {
        labrys_free(storage->entries[--storage->count].buf.base);
    }
    if (storage->count == 0) {
        storage->offset = index - 1;
    }
    if (storage->count + count > storage->capacity) {
        storage->capacity = 2 * (storage->count + count);
        storage->entries = labrys_realloc(storage->entries, storage->capacity * sizeof *entries);
    }
    for (unsigned i = 0; i < count; i++) {
        storage->entries[storage->count++] = (struct raft_entry){
            .term = entries[i].term,
            .type = entries[i].type,
            .buf = copy_buffer(bytes_of(entries[i].buf)),
        };
    }
}

static void put_entries(struct labrys_buffer *file, raft_index index,
                        const struct raft_entry *entries, unsigned count)
{
    struct labrys_buffer record = {0};
    labrys_put_number(&record, index);
    code_entries(&(struct codec){.output = &record}, (struct raft_entry **)&entries, &count);
    labrys_put_record(file, labrys_contents(&record));
    labrys_free(record.data);
}

static void load_record(struct storage *storage, struct labrys_bytes record)
{
    raft_index index = labrys_take_number(&record);
    struct raft_entry *entries = nullptr;
    unsigned count = 0;
    code_entries(&(struct codec){.input = record}, &entries, &count);
    set_entries(storage, index, entries, count);
    if (count > 0) {
        labrys_free(entries[0].batch);
        labrys_free(entries);
    }
}

static void rewrite_log(const struct storage *storage)
{
    struct labrys_buffer file = {0};
    put_entries(&file, storage->offset + 1, storage->entries, storage->count);
    labrys_replace(LOG, labrys_contents(&file));
    labrys_free(file.data);
}

/* Removes all entries, so that the log continues after the snapshot. */
static void reset_log(struct storage *storage)
{
    set_entries(storage, 1, nullptr, 0);
    storage->offset = storage->snapshot_index;
    rewrite_log(storage);
}

void storage_open(struct storage *storage)
{
    struct labrys_bytes snapshot = labrys_file(SNAPSHOT), log = labrys_file(LOG), record;
    if (snapshot.size > 0) {
        storage->snapshot =
            (struct labrys_buffer){copy_buffer(snapshot).base, snapshot.size, snapshot.size};
        storage->snapshot_index = labrys_take_number(&snapshot);
        storage->snapshot_term = labrys_take_number(&snapshot);
    }
    while (labrys_take_record(&log, &record)) {
        load_record(storage, record);
    }
    if (storage_last_index(storage) < storage->snapshot_index ||
        storage_term(storage, storage->snapshot_index) != storage->snapshot_term) {
        reset_log(storage); /* The installation of a snapshot was interrupted. */
    } else if (log.size > 0) {
        rewrite_log(storage); /* The last record is torn. */
    }
}

void storage_write(struct storage *storage, raft_index index, const struct raft_entry *entries,
                   unsigned count)
{
    set_entries(storage, index, entries, count);
    struct labrys_buffer tail = {0};
    put_entries(&tail, index, entries, count);
    labrys_append(LOG, labrys_contents(&tail));
    labrys_free(tail.data);
}

void storage_compact(struct storage *storage, const struct raft_snapshot *snapshot,
                     unsigned trailing)
{
    struct raft_snapshot copy = *snapshot;
    storage->snapshot.size = 0;
    code_snapshot(&(struct codec){.output = &storage->snapshot}, &copy);
    storage->snapshot_index = snapshot->index;
    storage->snapshot_term = snapshot->term;
    labrys_replace(SNAPSHOT, labrys_contents(&storage->snapshot));
    if (trailing == 0) {
        reset_log(storage);
    } else if (snapshot->index > storage->offset + trailing) {
        unsigned removed = (unsigned)(snapshot->index - trailing - storage->offset);
        for (unsigned i = 0; i < removed; i++) {
            labrys_free(storage->entries[i].buf.base);
        }
        storage->offset += removed;
        storage->count -= removed;
        memmove(storage->entries, storage->entries + removed,
                storage->count * sizeof *storage->entries);
        rewrite_log(storage);
    }
}
