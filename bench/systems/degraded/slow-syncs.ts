/**
 * Makes the syncs of a server slow while it runs. Go calls the kernel without the C library, so a preloaded library
 * would miss etcd. A launcher therefore has Linux hold each `fsync` and `fdatasync` of its program
 * (seccomp_unotify(2)). No other call is slowed.
 */
import { execFileSync } from "node:child_process";
import { renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { findProgram } from "../../clusters/scratch.ts";

/**
 * `launcher FILE PROGRAM ARG...` becomes PROGRAM. Its child lets each sync proceed after the milliseconds
 * that FILE holds by then.
 */
const LAUNCHER = `
#include <err.h>
#include <errno.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <pthread.h>
#include <signal.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/ioctl.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

static int listener;
static const char *delay_path;

static void *delay_sync(void *notification) {
  int ms = 0;
  FILE *file = fopen(delay_path, "r");
  if (file && fscanf(file, "%d", &ms) == 1) usleep(1000 * ms);
  if (file) fclose(file);
  struct seccomp_notif_resp response = {.id = ((struct seccomp_notif *)notification)->id, .flags = SECCOMP_USER_NOTIF_FLAG_CONTINUE};
  ioctl(listener, SECCOMP_IOCTL_NOTIF_SEND, &response);
  free(notification);
  return NULL;
}

static void delay_syncs_of(pid_t server) {
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  while (getppid() == server) {
    pthread_t thread;
    struct seccomp_notif *notification = calloc(1, sizeof *notification);
    if (ioctl(listener, SECCOMP_IOCTL_NOTIF_RECV, notification) != 0) free(notification);
    else if ((errno = pthread_create(&thread, NULL, delay_sync, notification)) != 0) err(1, "pthread_create");
    else pthread_detach(thread);
  }
  exit(0);
}

int main(int count, char **args) {
  struct sock_filter rules[] = {
    BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr)),
    BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_fsync, 2, 0),
    BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_fdatasync, 1, 0),
    BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW),
    BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_USER_NOTIF),
  };
  struct sock_fprog filter = {sizeof rules / sizeof *rules, rules};
  delay_path = args[1];
  prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
  // Without the second flag, each signal of Go's scheduler would start the delay again.
  int flags = SECCOMP_FILTER_FLAG_NEW_LISTENER | SECCOMP_FILTER_FLAG_WAIT_KILLABLE_RECV;
  if ((listener = syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, flags, &filter)) < 0) err(1, "seccomp, which needs Linux 5.19");
  pid_t server = getpid();
  if (fork() == 0) delay_syncs_of(server);
  // A sync through io_uring would pass the filter.
  setenv("UV_USE_IO_URING", "0", 1);
  execvp(args[2], args + 2);
  err(1, "%s", args[2]);
}
`;

export class SlowSyncs {
  readonly #program: string;

  /** Returns the reason why syncs cannot be slowed here, or null if they can. */
  static absent(): string | null {
    return process.platform === "linux" && findProgram("cc") !== null ? null : "slow syncs need Linux and cc";
  }

  /** Compiles the launcher into `folder`. */
  constructor(folder: string) {
    this.#program = join(folder, "slow-syncs");
    execFileSync("cc", ["-pthread", "-o", this.#program, "-x", "c", "-"], { input: LAUNCHER });
  }

  /** Returns the words to put before the member's command. */
  launcher(member: number): string[] {
    return [this.#program, this.#fileOf(member)];
  }

  /** Adds `ms` to each later sync of the member. */
  delay(member: number, ms: number): void {
    const file = this.#fileOf(member);
    writeFileSync(`${file}.new`, String(ms));
    renameSync(`${file}.new`, file);
  }

  #fileOf(member: number): string {
    return `${this.#program}-${member}.ms`;
  }
}
