/*
 * A disk that the test controls. It is preloaded into a process, and governs the files in $FAULTY_DISK/data through
 * these files in $FAULTY_DISK:
 *
 *   full   While it exists, no write succeeds.
 *   die    Holds the number of the write at which the process is killed.
 *   power  While it exists, each synced file is copied to the directory "synced", which holds what a power cut would leave.
 */
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/sendfile.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

static char *at(char *path, const char *directory, const char *name) {
  snprintf(path, PATH_MAX, "%s/%s%s", getenv("FAULTY_DISK"), directory, name);
  return path;
}

/* The number in a controlling file, or 0 if it is missing. */
static int setting(const char *name) {
  char path[PATH_MAX];
  int value = 0;
  FILE *file = fopen(at(path, "", name), "r");
  if (file == NULL) return 0;
  if (fscanf(file, "%d", &value) != 1) value = 0;
  fclose(file);
  return value;
}

/* Writes the handle's path into `path`, and returns its last part. Returns NULL unless the file is on this disk. */
static char *name_of(int handle, char *path) {
  char link[64], data[PATH_MAX];
  snprintf(link, sizeof link, "/proc/self/fd/%d", handle);
  ssize_t length = readlink(link, path, PATH_MAX - 1);
  path[length < 0 ? 0 : length] = 0;
  size_t prefix = strlen(at(data, "data/", ""));
  return strncmp(path, data, prefix) == 0 ? path + prefix : NULL;
}

static int may_write(int handle) {
  static int writes;
  char path[PATH_MAX];
  if (name_of(handle, path) == NULL) return 1;
  int last = setting("die");
  if (last > 0 && ++writes >= last) kill(getpid(), SIGKILL);
  if (!setting("full")) return 1;
  errno = ENOSPC;
  return 0;
}

ssize_t write(int handle, const void *bytes, size_t count) {
  return may_write(handle) ? syscall(SYS_write, handle, bytes, count) : -1;
}

ssize_t pwrite64(int handle, const void *bytes, size_t count, off64_t offset) {
  return may_write(handle) ? syscall(SYS_pwrite64, handle, bytes, count, offset) : -1;
}

int fsync(int handle) {
  char path[PATH_MAX], copy[PATH_MAX];
  char *name = name_of(handle, path);
  if (name != NULL && setting("power")) {
    int from = open(path, O_RDONLY);
    // A new database gets its name after it has been synced.
    char *suffix = strstr(name, ".new");
    if (suffix != NULL && strcmp(suffix, ".new") == 0) *suffix = 0;
    mkdir(at(copy, "synced", ""), 0700);
    int to = open(at(copy, "synced/", name), O_WRONLY | O_CREAT | O_TRUNC, 0600);
    while (sendfile(to, from, NULL, INT_MAX) > 0) {}
    close(from);
    close(to);
  }
  return syscall(SYS_fsync, handle);
}

int fdatasync(int handle) {
  return fsync(handle);
}
