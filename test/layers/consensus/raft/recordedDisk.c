/*
 * Preloaded into a process, it watches the files in $RECORDED_DISK.
 *
 *   $RECORDED_CALLS  A file to which each call that changes them is appended, one on each line.
 *   $FALL            "before N" or "after N" kills the process at its Nth sync. After "full N", no write succeeds.
 */
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <signal.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

static int syncs;

/* The name of a file on this disk, "" for its directory, or NULL. */
static const char *name_in(const char *path) {
  const char *disk = getenv("RECORDED_DISK");
  size_t length = strlen(disk);
  if (strncmp(path, disk, length) != 0) return NULL;
  return path[length] == 0 ? "" : path[length] == '/' ? path + length + 1 : NULL;
}

static const char *name_of(int handle, char *path) {
  char link[64];
  snprintf(link, sizeof link, "/proc/self/fd/%d", handle);
  ssize_t length = readlink(link, path, PATH_MAX - 1);
  path[length < 0 ? 0 : length] = 0;
  return name_in(path);
}

static void record(const char *call, const char *name, long number, const void *bytes, size_t count) {
  if (name == NULL || getenv("RECORDED_CALLS") == NULL) return;
  FILE *calls = fopen(getenv("RECORDED_CALLS"), "a");
  fprintf(calls, "%s\t%s\t%ld\t", call, name, number);
  for (size_t at = 0; at < count; at++) fprintf(calls, "%02x", ((const unsigned char *) bytes)[at]);
  fputc('\n', calls);
  fclose(calls);
}

/* The N of $FALL if it begins with this word, and otherwise INT_MAX. */
static int fall(const char *word) {
  const char *given = getenv("FALL");
  return given != NULL && strncmp(given, word, strlen(word)) == 0 ? atoi(given + strlen(word)) : INT_MAX;
}

int open64(const char *path, int flags, ...) {
  va_list rest;
  va_start(rest, flags);
  int mode = va_arg(rest, int);
  va_end(rest);
  int existed = access(path, F_OK) == 0;
  int handle = syscall(SYS_openat, AT_FDCWD, path, flags, mode);
  if (handle >= 0 && !existed) record("make", name_in(path), 0, NULL, 0);
  else if (handle >= 0 && (flags & O_TRUNC)) record("truncate", name_in(path), 0, NULL, 0);
  return handle;
}

ssize_t pwrite64(int handle, const void *bytes, size_t count, off64_t offset) {
  char path[PATH_MAX];
  const char *name = name_of(handle, path);
  if (name != NULL && syncs >= fall("full")) {
    errno = ENOSPC;
    return -1;
  }
  record("write", name, offset, bytes, count);
  return syscall(SYS_pwrite64, handle, bytes, count, offset);
}

int ftruncate64(int handle, off64_t size) {
  char path[PATH_MAX];
  record("truncate", name_of(handle, path), size, NULL, 0);
  return syscall(SYS_ftruncate, handle, size);
}

int fsync(int handle) {
  char path[PATH_MAX];
  const char *name = name_of(handle, path);
  if (name != NULL && ++syncs == fall("before")) kill(getpid(), SIGKILL);
  record("sync", name, 0, NULL, 0);
  int result = syscall(SYS_fsync, handle);
  if (name != NULL && syncs == fall("after")) kill(getpid(), SIGKILL);
  return result;
}

int fdatasync(int handle) {
  return fsync(handle);
}

int rename(const char *from, const char *to) {
  if (name_in(to) != NULL) record("rename", name_in(from), 0, name_in(to), strlen(name_in(to)));
  return syscall(SYS_renameat2, AT_FDCWD, from, AT_FDCWD, to, 0);
}

int unlink(const char *path) {
  int result = syscall(SYS_unlinkat, AT_FDCWD, path, 0);
  if (result == 0) record("unlink", name_in(path), 0, NULL, 0);
  return result;
}
