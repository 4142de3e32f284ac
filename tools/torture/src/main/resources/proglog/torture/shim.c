/* A preloaded library that injects faults into the system calls of a node. It maps the control file
 * $TORTURE_CONTROL, which holds six 64-bit numbers in native byte order.
 *
 *   0   not 0: fsync and fdatasync fail with EIO
 *   1   delay of each sync in microseconds
 *   2   offset of the clock in nanoseconds
 *   3   not 0: syncs, and writes to files below $TORTURE_DATA, wait until it is 0
 *   4   not 0: reading such a file, or mapping it to read, fails with EIO
 *   5   not 0: calls that would return a new descriptor fail with EMFILE
 *
 * Unlike with a frozen file system, a process that waits here can be killed.
 */
#undef _FORTIFY_SOURCE
#define _GNU_SOURCE
#include <dirent.h>
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

enum { FAILING, SLOW, AHEAD, HANGING, UNREADABLE, NO_DESCRIPTORS, NUMBERS };

static const char *data;
static volatile int64_t nothing[NUMBERS];
static volatile int64_t *control = nothing;
static int (*real_clock)(clockid_t, struct timespec *);

__attribute__((constructor)) static void map_control(void) {
    real_clock = (int (*)(clockid_t, struct timespec *)) dlsym(RTLD_NEXT, "clock_gettime");
    data = getenv("TORTURE_DATA");
    const char *path = getenv("TORTURE_CONTROL");
    int fd = path ? open(path, O_RDONLY | O_CLOEXEC) : -1;
    if (fd < 0) return;
    void *map = mmap(NULL, sizeof nothing, PROT_READ, MAP_SHARED, fd, 0);
    if (map != MAP_FAILED) control = map;
    close(fd);
}

static int is_data(int fd) {
    char link[32], path[PATH_MAX];
    snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
    ssize_t length = data ? readlink(link, path, sizeof path) : -1;
    return length > 0 && (size_t) length >= strlen(data) && memcmp(path, data, strlen(data)) == 0;
}

static int fails(int is_failing, int error) {
    if (is_failing) errno = error;
    return is_failing;
}

static void hang(void) {
    while (control[HANGING]) usleep(10000);
}

static void before_write(int fd) {
    if (control[HANGING] && is_data(fd)) hang();
}

static int read_fails(int fd) { return fails(control[UNREADABLE] && is_data(fd), EIO); }

static int open_fails(void) { return fails(control[NO_DESCRIPTORS] != 0, EMFILE); }

static int sync_fails(void) {
    hang();
    if (control[SLOW] > 0) usleep((useconds_t) control[SLOW]);
    return fails(control[FAILING] != 0, EIO);
}

ssize_t write(int fd, const void *bytes, size_t count) {
    before_write(fd);
    return syscall(SYS_write, fd, bytes, count);
}

ssize_t pwrite64(int fd, const void *bytes, size_t count, off64_t position) {
    before_write(fd);
    return syscall(SYS_pwrite64, fd, bytes, count, position);
}

int ftruncate64(int fd, off64_t size) {
    before_write(fd);
    return (int) syscall(SYS_ftruncate, fd, size);
}

ssize_t read(int fd, void *bytes, size_t count) {
    return read_fails(fd) ? -1 : syscall(SYS_read, fd, bytes, count);
}

ssize_t pread64(int fd, void *bytes, size_t count, off64_t position) {
    return read_fails(fd) ? -1 : syscall(SYS_pread64, fd, bytes, count, position);
}

void *mmap64(void *address, size_t length, int access, int flags, int fd, off64_t position) {
    if (fd >= 0 && access == PROT_READ && read_fails(fd)) return MAP_FAILED;
    return (void *) syscall(SYS_mmap, address, length, access, flags, fd, position);
}

int open64(const char *path, int flags, ...) {
    va_list rest;
    va_start(rest, flags);
    int mode = (flags & O_CREAT) || (flags & O_TMPFILE) == O_TMPFILE ? va_arg(rest, int) : 0;
    va_end(rest);
    return open_fails() ? -1 : (int) syscall(SYS_openat, AT_FDCWD, path, flags, mode);
}

DIR *opendir(const char *path) {
    int fd = open64(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    return fd < 0 ? NULL : fdopendir(fd);
}

int socket(int domain, int type, int protocol) {
    return open_fails() ? -1 : (int) syscall(SYS_socket, domain, type, protocol);
}

int accept4(int fd, __SOCKADDR_ARG address, socklen_t *restrict length, int flags) {
    return open_fails() ? -1 : (int) syscall(SYS_accept4, fd, address, length, flags);
}

int accept(int fd, __SOCKADDR_ARG address, socklen_t *restrict length) {
    return accept4(fd, address, length, 0);
}

int fsync(int fd) { return sync_fails() ? -1 : (int) syscall(SYS_fsync, fd); }

int fdatasync(int fd) { return sync_fails() ? -1 : (int) syscall(SYS_fdatasync, fd); }

int clock_gettime(clockid_t clock, struct timespec *time) {
    int result = real_clock ? real_clock(clock, time) : (int) syscall(SYS_clock_gettime, clock, time);
    int64_t ahead = control[AHEAD];
    if (result == 0 && ahead != 0 && (clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE)) {
        int64_t nanos = time->tv_nsec + ahead % 1000000000;
        time->tv_sec += ahead / 1000000000;
        if (nanos >= 1000000000) {
            nanos -= 1000000000;
            time->tv_sec++;
        } else if (nanos < 0) {
            nanos += 1000000000;
            time->tv_sec--;
        }
        time->tv_nsec = nanos;
    }
    return result;
}

int gettimeofday(struct timeval *restrict time, void *restrict zone) {
    (void) zone;
    struct timespec now;
    int result = clock_gettime(CLOCK_REALTIME, &now);
    time->tv_sec = now.tv_sec;
    time->tv_usec = now.tv_nsec / 1000;
    return result;
}
