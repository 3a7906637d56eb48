package io.stowage.probe.linux;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.file.Path;

/** All admin commands that are ever sent to an NVMe drive; both only read. Source: the NVMe base specification. */
public enum NvmeCommand {
    /** Identify Controller (CNS 1). */
    IDENTIFY(0x06, 0, 1, 4096),
    /** Get Log Page 2 (SMART / Health Information) for all namespaces. Its length of 128 dwords is encoded as 127. */
    SMART_LOG(0x02, -1, 127 << 16 | 2, 512);

    private static final int PAGE_BYTES = 4096;

    private final int opcode;
    private final int namespace;
    private final int argument;
    private final int answerBytes;

    NvmeCommand(final int opcode, final int namespace, final int argument, final int answerBytes) {
        this.opcode = opcode;
        this.namespace = namespace;
        this.argument = argument;
        this.answerBytes = answerBytes;
    }

    /**
     * Sends the command, and blocks until the drive responds. It keeps the kernel's default timeout, because a timeout
     * resets the controller, which would harm a drive that is merely busy.
     *
     * @param device a node such as {@code /dev/nvme0n1}
     * @return the data page from the drive
     * @throws IOException if the kernel or the drive rejects the command
     */
    public byte[] sendTo(final Path device) throws IOException {
        try (OpenFile file = OpenFile.open(device, OpenFlags.READ_ONLY | OpenFlags.NON_BLOCKING);
                Arena arena = Arena.ofConfined()) {
            final MemorySegment answer = arena.allocate(answerBytes, PAGE_BYTES);
            final MemorySegment command = arena.allocate(NvmeAdminLayout.SIZE_BYTES, Long.BYTES);
            command.set(JAVA_BYTE, NvmeAdminLayout.OPCODE_OFFSET, (byte) opcode);
            command.set(JAVA_INT, NvmeAdminLayout.NSID_OFFSET, namespace);
            command.set(JAVA_LONG, NvmeAdminLayout.ADDR_OFFSET, answer.address());
            command.set(JAVA_INT, NvmeAdminLayout.DATA_LEN_OFFSET, answerBytes);
            command.set(JAVA_INT, NvmeAdminLayout.CDW10_OFFSET, argument);
            final String what = "NVMe " + name() + " " + device;
            final int status = Ioctl.call(file, NvmeAdminLayout.NVME_IOCTL_ADMIN_CMD, what, command);
            if (status != 0) {
                throw new IOException(what + ": the drive answers with status 0x" + Integer.toHexString(status));
            }
            return answer.toArray(JAVA_BYTE);
        }
    }
}
