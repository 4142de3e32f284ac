/* Preloaded into a process, it makes the disk fail while the file $DISK_FAILS exists. The file's
 * first word says how:
 *
 *   sync             fsync and fdatasync of a file answer EIO, and are counted
 *   sync-directory   those of a directory do
 *   tear N           a write to a store writes at most N bytes, and then kills the process
 *
 * Each call that fails adds a byte to the file $DISK_COUNTS.
 *
 * The process can also watch directories, and let one call in each fail: see disk_watch. */
#define _GNU_SOURCE
#include <ctype.h>
#include <dirent.h>
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <pthread.h>
#include <signal.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#define REAL(name) ({ \
    static __typeof__(&name) real; \
    real ? real : (real = dlsym(RTLD_NEXT, #name)); \
})

static struct watch {
    char *directory, *call, *text;
    size_t length, size;
    int left, is_dead_afterwards, has_failed;
    FILE *trace;
} watches[8192];
static _Atomic int watched, kept_files;
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static pthread_mutex_t naming[] = {[0 ... sizeof watches / sizeof *watches - 1] = PTHREAD_MUTEX_INITIALIZER};

/* Lets the nth `call` in `directory` answer EIO, and perhaps all calls after it. A call is a function
 * and a file without its numbers, such as "write log/.store". Returns the number of the watch. */
int disk_watch(const char *directory, const char *call, int nth, int is_dead_afterwards) {
    if (watched == sizeof watches / sizeof *watches) abort();
    pthread_mutex_lock(&lock);
    struct watch *w = &watches[watched];
    *w = (struct watch) {strdup(directory), strdup(call), NULL, strlen(directory), 0, nth, is_dead_afterwards};
    w->trace = open_memstream(&w->text, &w->size);
    int number = watched++;
    pthread_mutex_unlock(&lock);
    return number;
}

int disk_has_failed(int number) { return watches[number].has_failed; }

/* Lets all calls of a watch fail from now on. */
int disk_kill(int number) { return watches[number].is_dead_afterwards = watches[number].has_failed = 1; }

/* Ends all watches. Their traces stay until the next watch begins. */
void disk_heal(void) {
    pthread_mutex_lock(&lock);
    while (watched > 0) fclose(watches[--watched].trace);
    pthread_mutex_unlock(&lock);
}

/* The lines of a watch that has ended, with tabs between their fields:
 *
 *   call  CALL
 *   sync  PATH
 *   name  FROM  TO  REPLACED
 *
 * A creation has no FROM. What is deleted or replaced gets a name in the directory $DISK_KEEPS. */
const char *disk_trace(int number) { return watches[number].text; }

static struct watch *watch_of(const char *path) {
    for (struct watch *w = watches; path && w < watches + watched; w++)
        if (strncmp(path, w->directory, w->length) == 0) return w;
    return NULL;
}

static int fails(const char *function, const char *path) {
    if (!watched) return 0;
    pthread_mutex_lock(&lock);
    struct watch *w = watch_of(path);
    int result = w && w->has_failed && w->is_dead_afterwards;
    if (w && !result) {
        char call[PATH_MAX + 32], *end = call + sprintf(call, "%s ", function);
        for (const char *at = path + w->length + (path[w->length] == '/'); *at; at++) {
            if (*at == '-') at = strchrnul(at, '/') - 1; /* a ticket or a UUID follows */
            else if (!isdigit(*at)) *end++ = *at;
        }
        *end = 0;
        fprintf(w->trace, "call\t%s\n", call);
        result = strcmp(call, w->call) == 0 && --w->left == 0;
        w->has_failed |= result;
    }
    pthread_mutex_unlock(&lock);
    if (result) errno = EIO;
    return result;
}

static const char *path_of(int fd, char path[PATH_MAX]) {
    char link[64];
    snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
    int before = errno;
    ssize_t length = readlink(link, path, PATH_MAX - 1);
    errno = before;
    path[length < 0 ? 0 : length] = 0;
    return path;
}

static int fd_fails(const char *function, int fd) {
    char path[PATH_MAX];
    return watched && fails(function, path_of(fd, path));
}

/* The sync of a watched directory's parent is in its trace, too, but never fails. */
static int watched_sync_fails(int fd) {
    char path[PATH_MAX];
    if (!watched) return 0;
    if (fails("fsync", path_of(fd, path))) return 1;
    size_t length = strlen(path);
    pthread_mutex_lock(&lock);
    for (struct watch *w = watches; w < watches + watched; w++)
        if (!strncmp(path, w->directory, length < w->length ? length : w->length)
                && !(w->has_failed && w->is_dead_afterwards))
            fprintf(w->trace, "sync\t%s\n", path);
    pthread_mutex_unlock(&lock);
    return 0;
}

/* A change of a name lasts from here until `named`. The changes of one watch take turns, so that a
 * change keeps exactly what it removes. A change that began before its watch has kept nothing, and
 * is not in the trace. */
static struct watch *begin_naming(const char *path) {
    if (!watched) return NULL;
    pthread_mutex_lock(&lock);
    struct watch *w = watch_of(path);
    pthread_mutex_unlock(&lock);
    if (w) pthread_mutex_lock(&naming[w - watches]);
    return w;
}

static int named(struct watch *w, int result, const char *from, const char *to, const char *replaced) {
    if (!w) return result;
    pthread_mutex_lock(&lock);
    if (result >= 0 && w == watch_of(*from ? from : to)) /* the watch may have ended */
        fprintf(w->trace, "name\t%s\t%s\t%s\n", from, to, replaced);
    pthread_mutex_unlock(&lock);
    pthread_mutex_unlock(&naming[w - watches]);
    return result;
}

/* A directory is kept empty, because no other can be deleted or replaced. */
static const char *keep(struct watch *w, const char *path, char kept[PATH_MAX]) {
    if (!w || REAL(access)(path, F_OK) != 0) return "";
    snprintf(kept, PATH_MAX, "%s/%d", getenv("DISK_KEEPS"), kept_files++);
    if (REAL(link)(path, kept) != 0) REAL(mkdir)(kept, 0700);
    return kept;
}

#define FAILING(type, name, parameters, arguments, has_failed, failure) \
    type name parameters { return has_failed ? failure : REAL(name) arguments; }

FAILING(int, access, (const char *p, int how), (p, how), fails("access", p), -1)
FAILING(int, statx, (int at, const char *p, int flags, unsigned mask, struct statx *s), (at, p, flags, mask, s),
        (*p ? fails("stat", p) : fd_fails("fstat", at)), -1)
FAILING(char *, realpath, (const char *p, char *to), (p, to), fails("realpath", p), NULL)
FAILING(DIR *, opendir, (const char *p), (p), fails("open", p), NULL)
FAILING(struct dirent64 *, readdir64, (DIR *d), (d), /* the later names come from a buffer */
        telldir(d) == 0 && fd_fails("readdir", dirfd(d)), NULL)
FAILING(ssize_t, read, (int fd, void *b, size_t n), (fd, b, n), fd_fails("read", fd), -1)
FAILING(ssize_t, pread64, (int fd, void *b, size_t n, off64_t at), (fd, b, n, at), fd_fails("read", fd), -1)
FAILING(ssize_t, write, (int fd, const void *b, size_t n), (fd, b, n), fd_fails("write", fd), -1)
FAILING(int, ftruncate64, (int fd, off64_t n), (fd, n), fd_fails("truncate", fd), -1)
FAILING(void *, mmap64, (void *a, size_t n, int how, int flags, int fd, off64_t at), (a, n, how, flags, fd, at),
        fd >= 0 && fd_fails("mmap", fd), MAP_FAILED)

/* A JDK calls the one or the other, depending on the C library with which it was built. */
#define STAT(name, parameter, has_failed, at, path, flags) \
    int name(parameter, struct stat64 *s) { return has_failed ? -1 : syscall(SYS_newfstatat, at, path, s, flags); }
#define VERSIONED(parameter) int version, parameter

STAT(stat64, const char *p, fails("stat", p), AT_FDCWD, p, 0)
STAT(lstat64, const char *p, fails("stat", p), AT_FDCWD, p, AT_SYMLINK_NOFOLLOW)
STAT(fstat64, int fd, fd_fails("fstat", fd), fd, "", AT_EMPTY_PATH)
STAT(__xstat64, VERSIONED(const char *p), fails("stat", p), AT_FDCWD, p, 0)
STAT(__lxstat64, VERSIONED(const char *p), fails("stat", p), AT_FDCWD, p, AT_SYMLINK_NOFOLLOW)
STAT(__fxstat64, VERSIONED(int fd), fd_fails("fstat", fd), fd, "", AT_EMPTY_PATH)

int open64(const char *path, int flags, ...) {
    va_list rest;
    va_start(rest, flags);
    int mode = va_arg(rest, int);
    va_end(rest);
    if (fails("open", path)) return -1;
    struct watch *w = flags & O_CREAT ? begin_naming(path) : NULL;
    int is_new = w && REAL(access)(path, F_OK) != 0;
    int fd = REAL(open64)(path, flags, mode);
    named(w, is_new ? fd : -1, "", path, ""); /* opening an old file changes no name */
    return fd;
}

/* As in Linux, the descriptor is closed even if the call fails. */
int close(int fd) {
    int has_failed = fd_fails("close", fd), result = REAL(close)(fd);
    if (has_failed) errno = EIO;
    return has_failed ? -1 : result;
}

int mkdir(const char *path, mode_t mode) {
    if (fails("mkdir", path)) return -1;
    struct watch *w = begin_naming(path);
    return named(w, REAL(mkdir)(path, mode), "", path, "");
}

int link(const char *from, const char *to) {
    if (fails("link", to)) return -1;
    struct watch *w = begin_naming(to);
    return named(w, REAL(link)(from, to), "", to, "");
}

int rename(const char *from, const char *to) {
    char kept[PATH_MAX];
    if (fails("rename", from)) return -1;
    struct watch *w = begin_naming(from);
    const char *replaced = keep(w, to, kept);
    return named(w, REAL(rename)(from, to), from, to, replaced);
}

#define DELETING(name) int name(const char *path) { \
    char kept[PATH_MAX]; \
    if (fails("delete", path)) return -1; \
    struct watch *w = begin_naming(path); \
    const char *to = keep(w, path, kept); \
    return named(w, REAL(name)(path), path, to, ""); \
}

DELETING(unlink)
DELETING(rmdir)
DELETING(remove)

static int order(char *word, long *number) {
    const char *path = getenv("DISK_FAILS");
    FILE *file = path ? fopen(path, "r") : NULL;
    if (!file) return 0;
    *number = 0;
    int words = fscanf(file, "%31s %ld", word, number);
    fclose(file);
    return words >= 1;
}

static void count(void) {
    int fd = open(getenv("DISK_COUNTS"), O_WRONLY | O_CREAT | O_APPEND, 0600);
    if (fd < 0 || write(fd, "x", 1) != 1) abort();
    close(fd);
}

static int sync_fails(int fd) {
    char word[32];
    long number;
    struct stat status;
    if (watched_sync_fails(fd)) return 1;
    if (!order(word, &number) || fstat(fd, &status) != 0) return 0;
    if (strcmp(word, S_ISDIR(status.st_mode) ? "sync-directory" : "sync") != 0) return 0;
    count();
    errno = EIO;
    return 1;
}

int fsync(int fd) { return sync_fails(fd) ? -1 : (int) syscall(SYS_fsync, fd); }

int fdatasync(int fd) { return sync_fails(fd) ? -1 : (int) syscall(SYS_fdatasync, fd); }

static int is_store(int fd) {
    char path[PATH_MAX];
    size_t length = strlen(path_of(fd, path));
    return length >= 6 && strcmp(path + length - 6, ".store") == 0;
}

ssize_t pwrite64(int fd, const void *bytes, size_t size, off64_t position) {
    char word[32];
    long most;
    if (order(word, &most) && strcmp(word, "tear") == 0 && is_store(fd)) {
        count();
        syscall(SYS_pwrite64, fd, bytes, size < (size_t) most ? size : (size_t) most, position);
        kill(getpid(), SIGKILL);
        pause();
    }
    return fd_fails("write", fd) ? -1 : syscall(SYS_pwrite64, fd, bytes, size, position);
}

ssize_t pwrite(int fd, const void *bytes, size_t size, off_t position) {
    return pwrite64(fd, bytes, size, position);
}
