/*
 * Gives emulated drives the SMART values that QEMU cannot set, for stowage, smartctl and nvme alike. Loaded by LD_AUDIT, as
 * LD_PRELOAD would miss the JVM, which looks ioctl up by dlsym. Each command still goes through the kernel to the drive.
 *
 *   /inject/DEVICE.COMMAND   pairs of offset and byte, to be written over the answer
 *   $RECORD                  gets a line for each command: its name, and the answer in hex without the zeros at its end
 *
 * COMMAND is opcode-page for NVMe, and command-features-LBA for ATA, in hex.
 */
#define _GNU_SOURCE
#include <fcntl.h>
#include <link.h>
#include <linux/nvme_ioctl.h>
#include <scsi/sg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <unistd.h>

static int (*real_ioctl)(int, unsigned long, void *);

static int inject(const char *name, unsigned char *answer, unsigned length) {
  char text[1024];
  snprintf(text, sizeof text, "/inject/%s", name);
  int file = open(text, O_RDONLY);
  if (file < 0) return 0;
  text[read(file, text, sizeof text - 1)] = 0;
  close(file);
  unsigned offset, value;
  int taken;
  for (char *rest = text; sscanf(rest, "%i %i%n", &offset, &value, &taken) == 2; rest += taken) {
    if (offset < length) answer[offset] = value;
  }
  return 1;
}

static void record(const char *name, const unsigned char *answer, unsigned length) {
  if (!getenv("RECORD")) return;
  char line[128 + 2 * 4096];
  int end = sprintf(line, "%s ", name);
  while (length > 4096 || (length > 14 + 8 && !answer[length - 1])) length--;
  for (unsigned i = 0; i < length; i++) end += sprintf(line + end, "%02x", answer[i]);
  line[end++] = '\n';
  int file = open(getenv("RECORD"), O_WRONLY | O_CREAT | O_APPEND, 0644);
  if (write(file, line, end) != end) abort();
  close(file);
}

static int changed_ioctl(int fd, unsigned long request, void *argument) {
  char link[32], path[64] = "", name[96];
  snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
  const char *device = readlink(link, path, sizeof path - 1) > 0 ? basename(path) : "";
  int result = real_ioctl(fd, request, argument);
  if (result == 0 && (unsigned) request == NVME_IOCTL_ADMIN_CMD) {
    struct nvme_admin_cmd *command = argument;
    snprintf(name, sizeof name, "%s.%02x-%02x", device, command->opcode, command->cdw10 & 0xff);
    inject(name, (void *) command->addr, command->data_len);
    record(name, (void *) command->addr, command->data_len);
  } else if (result == 0 && request == SG_IO) {
    sg_io_hdr_t *io = argument;
    const unsigned char *cdb = io->cmdp;
    if (cdb[0] == 0x85) {
      snprintf(name, sizeof name, "%s.%02x-%02x-%02x%02x%02x", device, cdb[14], cdb[4], cdb[12], cdb[10], cdb[8]);
    } else {
      snprintf(name, sizeof name, "%s.scsi-%02x", device, cdb[0]);
    }
    unsigned char *answer = io->dxfer_len ? io->dxferp : io->sbp;
    unsigned length = io->dxfer_len ? io->dxfer_len : io->sb_len_wr;
    if (inject(name, answer, length) && io->dxfer_len) {
      /* A log that the emulated disk does not have was refused. Its other pages end with a checksum. */
      io->status = io->masked_status = io->driver_status = io->sb_len_wr = io->resid = io->info = 0;
      unsigned char sum = 0;
      for (unsigned i = 0; i < 511; i++) sum += answer[i];
      if (cdb[14] != 0x2f) answer[511] = -sum;
    }
    record(name, answer, length);
  }
  return result;
}

unsigned la_version(unsigned version) { return version; }

unsigned la_objopen(struct link_map *map, Lmid_t list, uintptr_t *cookie) { return LA_FLG_BINDTO | LA_FLG_BINDFROM; }

uintptr_t la_symbind64(Elf64_Sym *symbol, unsigned index, uintptr_t *from, uintptr_t *to, unsigned *flags, const char *name) {
  if (strcmp(name, "ioctl")) return symbol->st_value;
  real_ioctl = (void *) symbol->st_value;
  return (uintptr_t) changed_ioctl;
}
