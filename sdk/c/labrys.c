/* Implements version 1 of the simulator protocol. You should not need to change this file. */
#define _POSIX_C_SOURCE 200809L
#include "labrys.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* The header of an allocation, which links it to the others of its node. */
struct block {
    _Alignas(max_align_t) struct block *previous;
    struct block *next;
    size_t size;
};

struct state {
    uint64_t term, commit_index;
    int vote;
    enum labrys_role role;
};

struct host {
    void *node;
    struct block blocks;
    uint64_t now_nanos, random;
    bool has_state, has_voters;
    struct state state;
    struct labrys_nodes voters, outgoing;
};

/* A setting, or a file if the name begins with '@'. */
struct argument {
    const char *name;
    struct labrys_bytes value;
};

static const char BASE64[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
static const struct labrys_nodes NO_NODES;

static struct host hosts[LABRYS_MAX_NODES + 1];
static struct host *current;
static struct argument *arguments;
static size_t argument_count;
static FILE *out;

LABRYS_PRINTF _Noreturn static void die(const char *format, ...)
{
    va_list values;
    va_start(values, format);
    vfprintf(stderr, format, values);
    va_end(values);
    fputc('\n', stderr);
    abort();
}

/* Memory */

void *labrys_alloc(size_t size)
{
    struct block *block = size > SIZE_MAX / 2 ? NULL : calloc(1, sizeof *block + size);
    if (block == NULL) {
        die("cannot allocate %zu bytes", size);
    }
    *block = (struct block){&current->blocks, current->blocks.next, size};
    block->previous->next = block->next->previous = block;
    return block + 1;
}

void labrys_free(void *memory)
{
    if (memory != NULL) {
        struct block *block = (struct block *)memory - 1;
        block->previous->next = block->next;
        block->next->previous = block->previous;
        free(block);
    }
}

void *labrys_realloc(void *memory, size_t size)
{
    void *copy = labrys_alloc(size);
    if (memory != NULL) {
        size_t old_size = ((struct block *)memory - 1)->size;
        memcpy(copy, memory, old_size < size ? old_size : size);
        labrys_free(memory);
    }
    return copy;
}

/* Environment */

uint64_t labrys_now_nanos(void) { return current->now_nanos; }

/* The SplitMix64 generator. */
uint64_t labrys_random(void)
{
    uint64_t bits = current->random += 0x9e3779b97f4a7c15;
    bits = (bits ^ bits >> 30) * 0xbf58476d1ce4e5b9;
    bits = (bits ^ bits >> 27) * 0x94d049bb133111eb;
    return bits ^ bits >> 31;
}

const char *labrys_setting(const char *name)
{
    for (size_t i = 0; i < argument_count; i++) {
        if (strcmp(arguments[i].name, name) == 0) {
            return (const char *)arguments[i].value.data;
        }
    }
    die("no setting '%s': declare it in the system file, and read it during start", name);
}

struct labrys_bytes labrys_file(const char *name)
{
    if (arguments == NULL) {
        die("the file '%s' can be read only during start", name);
    }
    for (size_t i = 0; i < argument_count; i++) {
        if (arguments[i].name[0] == '@' && strcmp(arguments[i].name + 1, name) == 0) {
            return arguments[i].value;
        }
    }
    return (struct labrys_bytes){NULL, 0};
}

/* Outputs */

static void write_data(struct labrys_bytes bytes)
{
    fputs(bytes.size == 0 ? " -" : " ", out);
    for (size_t i = 0; i < bytes.size; i += 3) {
        size_t left = bytes.size - i;
        uint32_t bits = (uint32_t)bytes.data[i] << 16 | (left > 1 ? bytes.data[i + 1] << 8 : 0) |
                        (left > 2 ? bytes.data[i + 2] : 0);
        for (size_t j = 0; j < 4; j++) {
            putc_unlocked(j > left ? '=' : BASE64[bits >> (18 - 6 * j) & 63], out);
        }
    }
}

static void write_nodes(const struct labrys_nodes *nodes)
{
    fputs(nodes->count == 0 ? " -" : " ", out);
    for (int i = 0; i < nodes->count; i++) {
        fprintf(out, i == 0 ? "%d" : ",%d", nodes->ids[i]);
    }
}

/* Writes free text and ends the line. */
static void write_text(const char *text)
{
    fputs(*text == '\0' ? "" : " ", out);
    for (; *text != '\0'; text++) {
        putc_unlocked(*text == '\n' || *text == '\r' ? ' ' : *text, out);
    }
    fputc('\n', out);
}

static void write_formatted(const char *output, const char *format, va_list values)
{
    va_list copy;
    va_copy(copy, values);
    int length = vsnprintf(NULL, 0, format, copy);
    va_end(copy);
    size_t size = length < 0 ? 1 : (size_t)length + 1;
    char *text = labrys_alloc(size);
    vsnprintf(text, size, format, values);
    fputs(output, out);
    write_text(text);
    labrys_free(text);
}

void labrys_send(int to, struct labrys_bytes data, const struct labrys_summary *summary)
{
    fprintf(out, "send %d", to);
    write_data(data);
    if (summary != NULL) {
        fprintf(out, " %s %" PRIu64 " %" PRId64 " %" PRIu64 " %d", summary->kind, summary->term,
                (int64_t)summary->index, summary->log_term, summary->ok);
    }
    fputc('\n', out);
}

void labrys_via(uint64_t connection) { fprintf(out, "via %" PRIu64 "\n", connection); }

void labrys_close(uint64_t connection) { fprintf(out, "close %" PRIu64 "\n", connection); }

void labrys_ok(uint64_t request, const char *result)
{
    fprintf(out, "ok %" PRIu64, request);
    write_text(result == NULL ? "" : result);
}

void labrys_fail(uint64_t request, const char *reason)
{
    fprintf(out, "fail %" PRIu64, request);
    write_text(reason);
}

void labrys_redirect(uint64_t request, int leader)
{
    fprintf(out, "redirect %" PRIu64 " %d\n", request, leader);
}

void labrys_unknown(uint64_t request, const char *reason)
{
    fprintf(out, "unknown %" PRIu64, request);
    write_text(reason);
}

void labrys_set_timer(int timer, uint64_t delay_nanos)
{
    fprintf(out, "timer %d %" PRIu64 "\n", timer, delay_nanos);
}

void labrys_cancel_timer(int timer) { fprintf(out, "cancel %d\n", timer); }

static void write_file(const char *output, const char *file, struct labrys_bytes data)
{
    fprintf(out, "%s %s", output, file);
    write_data(data);
    fputc('\n', out);
}

void labrys_append(const char *file, struct labrys_bytes data) { write_file("append", file, data); }

void labrys_replace(const char *file, struct labrys_bytes data)
{
    write_file("replace", file, data);
}

void labrys_delete(const char *file) { fprintf(out, "delete %s\n", file); }

void labrys_sync(uint64_t sync) { fprintf(out, "sync %" PRIu64 "\n", sync); }

void labrys_fsync(void) { fputs("fsync\n", out); }

void labrys_sync_file(uint64_t sync, const char *file)
{
    fprintf(out, "sync %" PRIu64 " %s\n", sync, file);
}

void labrys_fsync_file(const char *file) { fprintf(out, "fsync %s\n", file); }

void labrys_print(const char *format, ...)
{
    va_list values;
    va_start(values, format);
    write_formatted("print", format, values);
    va_end(values);
}

void labrys_crash(const char *format, ...)
{
    va_list values;
    va_start(values, format);
    write_formatted("crash", format, values);
    va_end(values);
}

void labrys_abort(const char *format, ...)
{
    va_list values;
    va_start(values, format);
    write_formatted("abort", format, values);
    va_end(values);
}

/* Events */

void labrys_state(uint64_t term, int vote, enum labrys_role role, uint64_t commit_index)
{
    static const char *const ROLES[] = {"follower", "precandidate", "candidate", "leader"};
    struct state *last = &current->state;
    if (current->has_state && last->term == term && last->vote == vote && last->role == role &&
        last->commit_index == commit_index) {
        return;
    }
    current->has_state = true;
    *last = (struct state){term, commit_index, vote, role};
    fprintf(out, "state %" PRIu64 " %d %s %" PRId64 "\n", term, vote, ROLES[role],
            (int64_t)commit_index);
}

static bool are_equal(const struct labrys_nodes *a, const struct labrys_nodes *b)
{
    return a->count == b->count && memcmp(a->ids, b->ids, (size_t)a->count * sizeof(int)) == 0;
}

void labrys_voters(const struct labrys_nodes *voters, const struct labrys_nodes *outgoing)
{
    outgoing = outgoing == NULL ? &NO_NODES : outgoing;
    if (current->has_voters && are_equal(voters, &current->voters) &&
        are_equal(outgoing, &current->outgoing)) {
        return;
    }
    current->has_voters = true;
    current->voters = *voters;
    current->outgoing = *outgoing;
    fputs("voters", out);
    write_nodes(voters);
    write_nodes(outgoing);
    fputc('\n', out);
}

static void write_pair(const char *event, uint64_t first, uint64_t second)
{
    fprintf(out, "%s %" PRIu64 " %" PRIu64 "\n", event, first, second);
}

void labrys_entry(uint64_t index, uint64_t term, uint64_t hash)
{
    fprintf(out, "entry %" PRIu64 " %" PRIu64 " %" PRIu64 "\n", index, term, hash);
}

void labrys_config(uint64_t index, const struct labrys_nodes *voters,
                   const struct labrys_nodes *outgoing)
{
    fprintf(out, "config %" PRIu64, index);
    write_nodes(voters == NULL ? &NO_NODES : voters);
    write_nodes(outgoing == NULL ? &NO_NODES : outgoing);
    fputc('\n', out);
}

void labrys_truncate(uint64_t index) { fprintf(out, "truncate %" PRIu64 "\n", index); }

void labrys_snapshot(uint64_t index, uint64_t term) { write_pair("snapshot", index, term); }

void labrys_durable(uint64_t index, uint64_t term) { write_pair("durable", index, term); }

void labrys_apply(uint64_t index, uint64_t hash) { write_pair("apply", index, hash); }

void labrys_restore(uint64_t index) { fprintf(out, "restore %" PRIu64 "\n", index); }

void labrys_digest(uint64_t index, uint64_t hash) { write_pair("digest", index, hash); }

void labrys_read(uint64_t request) { fprintf(out, "read %" PRIu64 "\n", request); }

void labrys_read_at(uint64_t request, uint64_t index) {
    fprintf(out, "read %" PRIu64 " %" PRIu64 "\n", request, index);
}

void labrys_execute(uint64_t session, uint64_t sequence, uint64_t index)
{
    fprintf(out, "execute %" PRIu64 " %" PRIu64 " %" PRIu64 "\n", session, sequence, index);
}

void labrys_violation(const char *property, const char *evidence)
{
    fputs("violation ", out);
    for (; *property != '\0'; property++) {
        fputc(*property == ' ' ? '_' : *property, out);
    }
    write_text(evidence);
}

/* Helpers */

/* The FNV-1a hash. */
static uint64_t extend_hash(uint64_t hash, struct labrys_bytes bytes)
{
    for (size_t i = 0; i < bytes.size; i++) {
        hash = (hash ^ bytes.data[i]) * 0x100000001b3;
    }
    return hash;
}

uint64_t labrys_hash(struct labrys_bytes data) { return extend_hash(0xcbf29ce484222325, data); }

bool labrys_contains(const struct labrys_nodes *nodes, int id)
{
    for (int i = 0; i < nodes->count; i++) {
        if (nodes->ids[i] == id) {
            return true;
        }
    }
    return false;
}

struct labrys_bytes labrys_string(const char *text)
{
    return (struct labrys_bytes){(const unsigned char *)text, strlen(text) + 1};
}

struct labrys_bytes labrys_contents(const struct labrys_buffer *buffer)
{
    return (struct labrys_bytes){buffer->data, buffer->size};
}

static void put_bytes(struct labrys_buffer *buffer, const void *data, size_t size)
{
    if (buffer->size + size > buffer->capacity) {
        buffer->capacity = 2 * (buffer->size + size) + 64;
        buffer->data = labrys_realloc(buffer->data, buffer->capacity);
    }
    if (size > 0) {
        memcpy(buffer->data + buffer->size, data, size);
        buffer->size += size;
    }
}

/* Numbers are varints: 7 bits per byte, with the high bit set in all bytes but the last. */
void labrys_put_number(struct labrys_buffer *buffer, uint64_t number)
{
    do {
        unsigned char byte = (unsigned char)((number & 127) | (number > 127 ? 128 : 0));
        put_bytes(buffer, &byte, 1);
        number >>= 7;
    } while (number != 0);
}

void labrys_put_record(struct labrys_buffer *buffer, struct labrys_bytes record)
{
    labrys_put_number(buffer, record.size);
    put_bytes(buffer, record.data, record.size);
}

static bool try_take_number(struct labrys_bytes *input, uint64_t *number)
{
    *number = 0;
    for (size_t i = 0; i < input->size && i < 10; i++) {
        *number |= (uint64_t)(input->data[i] & 127) << 7 * i;
        if (input->data[i] < 128) {
            *input = (struct labrys_bytes){input->data + i + 1, input->size - i - 1};
            return true;
        }
    }
    return false;
}

uint64_t labrys_take_number(struct labrys_bytes *input)
{
    uint64_t number;
    if (!try_take_number(input, &number)) {
        die("labrys_take_number: the input has no complete number");
    }
    return number;
}

bool labrys_take_record(struct labrys_bytes *input, struct labrys_bytes *record)
{
    struct labrys_bytes rest = *input;
    uint64_t size;
    if (!try_take_number(&rest, &size) || size > rest.size) {
        return false;
    }
    *record = (struct labrys_bytes){rest.data, size};
    *input = (struct labrys_bytes){rest.data + size, rest.size - size};
    return true;
}

/* Consumes the next word of a line, in place. Returns "" at the end. */
static char *take_word(char **line)
{
    char *word = *line;
    *line += strcspn(word, " ");
    if (**line == ' ') {
        *(*line)++ = '\0';
    }
    return word;
}

/* The key/value store: an array that is sorted by key. */

struct labrys_pair {
    char *key, *value;
};

static char *copy_string(const char *text) { return strcpy(labrys_alloc(strlen(text) + 1), text); }

static uint64_t hash_pair(const struct labrys_pair *pair)
{
    return extend_hash(labrys_hash(labrys_string(pair->key)), labrys_string(pair->value));
}

/* Returns whether the key exists, and finds the position where it belongs. */
static bool find(const struct labrys_store *store, const char *key, size_t *position)
{
    size_t low = 0, high = store->count;
    while (low < high) {
        size_t middle = (low + high) / 2;
        if (strcmp(store->pairs[middle].key, key) < 0) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    *position = low;
    return low < store->count && strcmp(store->pairs[low].key, key) == 0;
}

static void put(struct labrys_store *store, const char *key, const char *value)
{
    size_t i;
    if (find(store, key, &i)) {
        store->digest -= hash_pair(&store->pairs[i]);
        labrys_free(store->pairs[i].value);
    } else {
        /* The capacity is the next power of two. */
        if ((store->count & (store->count - 1)) == 0) {
            size_t capacity = store->count == 0 ? 1 : 2 * store->count;
            store->pairs = labrys_realloc(store->pairs, capacity * sizeof *store->pairs);
        }
        memmove(&store->pairs[i + 1], &store->pairs[i], (store->count++ - i) * sizeof *store->pairs);
        store->pairs[i].key = copy_string(key);
    }
    store->pairs[i].value = copy_string(value);
    store->digest += hash_pair(&store->pairs[i]);
}

const char *labrys_store_execute(struct labrys_store *store, const char *command)
{
    char *copy = copy_string(command), *rest = copy;
    const char *operation = take_word(&rest), *key = take_word(&rest);
    size_t i;
    const char *result = find(store, key, &i) ? store->pairs[i].value : "-";
    if (strcmp(operation, "put") == 0) {
        put(store, key, rest);
        result = NULL;
    } else if (strcmp(operation, "cas") == 0) {
        bool matches = strcmp(take_word(&rest), result) == 0;
        if (matches) {
            put(store, key, rest);
        }
        result = matches ? "true" : "false";
    } else if (strcmp(operation, "get") != 0) {
        die("labrys_store_execute: unknown command '%.80s'", command);
    }
    labrys_free(copy);
    return result;
}

void labrys_store_save(const struct labrys_store *store, struct labrys_buffer *snapshot)
{
    for (size_t i = 0; i < store->count; i++) {
        labrys_put_record(snapshot, labrys_string(store->pairs[i].key));
        labrys_put_record(snapshot, labrys_string(store->pairs[i].value));
    }
}

void labrys_store_load(struct labrys_store *store, struct labrys_bytes snapshot)
{
    for (size_t i = 0; i < store->count; i++) {
        labrys_free(store->pairs[i].key);
        labrys_free(store->pairs[i].value);
    }
    labrys_free(store->pairs);
    *store = (struct labrys_store){0};
    struct labrys_bytes key, value;
    while (labrys_take_record(&snapshot, &key) && labrys_take_record(&snapshot, &value)) {
        put(store, (const char *)key.data, (const char *)value.data);
    }
}

/* Inputs */

static uint64_t parse_number(char **line) { return strtoull(take_word(line), NULL, 10); }

static struct labrys_nodes parse_nodes(char *list)
{
    struct labrys_nodes nodes = {0};
    while (*list != '\0' && *list != '-' && nodes.count < LABRYS_MAX_NODES) {
        nodes.ids[nodes.count++] = (int)strtol(list, &list, 10);
        list += *list != '\0';
    }
    return nodes;
}

/* Decodes base64 in place. */
static struct labrys_bytes parse_data(char *word)
{
    static unsigned char digits[256];
    if (digits['B'] == 0) {
        for (unsigned char i = 0; i < 64; i++) {
            digits[(unsigned char)BASE64[i]] = i;
        }
    }
    unsigned char *data = (unsigned char *)word;
    size_t size = 0;
    uint32_t bits = 0;
    for (int count = 0; *word != '\0' && *word != '=' && *word != '-'; word++) {
        bits = bits << 6 | digits[(unsigned char)*word];
        count += 6;
        if (count >= 8) {
            count -= 8;
            data[size++] = (unsigned char)(bits >> count);
        }
    }
    return (struct labrys_bytes){data, size};
}

/* Decodes escapes such as %20 in place. */
static struct labrys_bytes parse_setting(char *word)
{
    char *end = word;
    for (const char *next = word; *next != '\0'; end++) {
        unsigned code;
        bool is_escape = *next == '%' && sscanf(next, "%%%2x", &code) == 1;
        *end = is_escape ? (char)code : *next;
        next += is_escape ? 3 : 1;
    }
    *end = '\0';
    return labrys_string(word);
}

static void stop(const struct labrys_handlers *handlers)
{
    if (current->blocks.next != NULL) {
        if (handlers->stop != NULL) {
            handlers->stop(current->node);
        }
        for (struct block *block = current->blocks.next, *next; block != &current->blocks;
             block = next) {
            next = block->next;
            free(block);
        }
    }
    *current = (struct host){.now_nanos = current->now_nanos};
}

static void start(const struct labrys_handlers *handlers, int id, char *line)
{
    stop(handlers);
    current->blocks.previous = current->blocks.next = &current->blocks;
    current->random = parse_number(&line);
    struct labrys_nodes voters = parse_nodes(take_word(&line));
    arguments = labrys_alloc(0);
    while (*line != '\0') {
        char *name = take_word(&line), *value = name + strcspn(name, "=");
        if (*value == '=') {
            *value++ = '\0';
        }
        arguments = labrys_realloc(arguments, (argument_count + 1) * sizeof *arguments);
        arguments[argument_count++] =
            (struct argument){name, *name == '@' ? parse_data(value) : parse_setting(value)};
    }
    current->node = handlers->start(id, &voters);
    labrys_free(arguments);
    arguments = NULL;
    argument_count = 0;
}

static void dispatch(const struct labrys_handlers *handlers, char *line)
{
    uint64_t id = parse_number(&line);
    if (id < 1 || id > LABRYS_MAX_NODES) {
        die("node %" PRIu64 " is out of range: increase LABRYS_MAX_NODES", id);
    }
    current = &hosts[id];
    current->now_nanos = parse_number(&line);
    const char *input = take_word(&line);
    if (strcmp(input, "start") == 0) {
        start(handlers, (int)id, line);
        return;
    }
    if (strcmp(input, "stop") == 0) {
        stop(handlers);
        return;
    }
    void *node = current->node;
    uint64_t number = parse_number(&line);
    if (strcmp(input, "message") == 0 && handlers->message != NULL) {
        handlers->message(node, (int)number, parse_data(line));
    } else if (strcmp(input, "timer") == 0 && handlers->timer != NULL) {
        handlers->timer(node, (int)number);
    } else if (strcmp(input, "synced") == 0 && handlers->synced != NULL) {
        handlers->synced(node, number);
    } else if (strcmp(input, "request") == 0) {
        handlers->request(node, number, line);
    } else if (strcmp(input, "members") == 0 && handlers->members != NULL) {
        struct labrys_nodes voters = parse_nodes(take_word(&line));
        struct labrys_nodes learners = parse_nodes(line);
        handlers->members(node, number, &voters, &learners);
    } else if (strcmp(input, "transfer") == 0 && handlers->transfer != NULL) {
        handlers->transfer(node, number, (int)parse_number(&line));
    } else if (strcmp(input, "snapshot") == 0 && handlers->snapshot != NULL) {
        handlers->snapshot(node, number);
    } else if (strcmp(input, "campaign") == 0 && handlers->campaign != NULL) {
        handlers->campaign(node, number);
    } else if (strcmp(input, "closed") == 0 && handlers->closed != NULL) {
        handlers->closed(node, number, parse_number(&line) != 0);
    } else {
        die("no handler for the input '%s': add one to labrys_handlers", input);
    }
}

static FILE *open_pipe(const char *variable, const char *mode)
{
    const char *path = getenv(variable);
    if (path == NULL) {
        fprintf(stderr, "%s is not set: start this program with labrys\n", variable);
        exit(2);
    }
    FILE *file = fopen(path, mode);
    if (file == NULL) {
        perror(path);
        exit(2);
    }
    return file;
}

int labrys_main(const struct labrys_handlers *handlers)
{
    FILE *in = open_pipe("LABRYS_INPUT", "r");
    out = open_pipe("LABRYS_OUTPUT", "w");
    static char in_buffer[1 << 16], out_buffer[1 << 16];
    setvbuf(in, in_buffer, _IOFBF, sizeof in_buffer);
    setvbuf(out, out_buffer, _IOFBF, sizeof out_buffer);
    /* The last lines before a crash must not be lost in a buffer. */
    setvbuf(stdout, NULL, _IOLBF, 0);

    const char *features = handlers->features == NULL ? "" : handlers->features;
    fprintf(out, "labrys 1%s%s\n", *features == '\0' ? "" : " ", features);
    char *line = NULL;
    size_t capacity = 0;
    ssize_t length;
    while (fflush(out) == 0 && (length = getline(&line, &capacity, in)) > 0 &&
           line[length - 1] == '\n') {
        line[length - 1] = '\0';
        if (strncmp(line, "debug ", strlen("debug ")) == 0) {
            fprintf(out, "gdb %ld\n", (long)getpid());
            continue;
        }
        dispatch(handlers, line);
        fflush(stdout);
        fputs("done\n", out);
    }
    free(line);
    return 0;
}
