// Preloaded into a member. While the file slow, hung or full exists in a directory named member-N, the disk of that directory has that fault.
#ifndef _GNU_SOURCE
#define _GNU_SOURCE
#endif
#include <dlfcn.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/statvfs.h>
#include <unistd.h>

#define REAL(name) ((__typeof__(&(name)))dlsym(RTLD_NEXT, #name))

static int has_fault(const char *path, const char *fault) {
    const char *member = strstr(path, "/member-");
    char flag[PATH_MAX];
    return member && snprintf(flag, sizeof flag, "%.*s/%s", (int)(member - path + strlen("/member-0")), path, fault) > 0 && access(flag, F_OK) == 0;
}

static void delay(int fd) {
    char link[64];
    char path[PATH_MAX] = "";
    if (snprintf(link, sizeof link, "/proc/self/fd/%d", fd) < 0 || readlink(link, path, sizeof path - 1) < 0) {
        return;
    }
    while (has_fault(path, "hung")) {
        usleep(50000);
    }
    if (has_fault(path, "slow")) {
        sleep(1);
    }
}

int fsync(int fd) {
    delay(fd);
    return REAL(fsync)(fd);
}

int fdatasync(int fd) {
    delay(fd);
    return REAL(fdatasync)(fd);
}

int statvfs64(const char *path, struct statvfs64 *result) {
    const int status = REAL(statvfs64)(path, result);
    if (status == 0 && has_fault(path, "full")) {
        result->f_bavail = result->f_bfree = (150UL << 20) / result->f_frsize;
    }
    return status;
}

int statvfs(const char *path, struct statvfs *result) {
    return statvfs64(path, (struct statvfs64 *)result);
}
