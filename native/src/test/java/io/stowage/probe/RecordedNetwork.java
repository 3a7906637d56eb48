package io.stowage.probe;

import io.stowage.probe.linux.EthtoolIoctl.LinkSettings;
import io.stowage.probe.linux.NetlinkRecording;
import io.stowage.probe.linux.NetworkAddress;
import io.stowage.probe.linux.NetworkLink;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;

/** Replays netlink and ethtool responses from a file. Each line holds a response's name and its bytes in hex. */
record RecordedNetwork(List<String> lines) implements NetworkKernel {
    static RecordedNetwork of(final String resource) throws IOException {
        try (InputStream file =
                Objects.requireNonNull(RecordedNetwork.class.getResourceAsStream("/network/" + resource), resource)) {
            return new RecordedNetwork(new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList());
        }
    }

    @Override
    public List<NetworkLink> links() throws IOException {
        return NetlinkRecording.links(responses("link "));
    }

    @Override
    public List<NetworkAddress> addresses() throws IOException {
        return NetlinkRecording.addresses(responses("addr "));
    }

    @Override
    public LinkSettings linkSettings(final String card) throws IOException {
        return NetlinkRecording.linkSettings(response("settings " + card + " "));
    }

    @Override
    public String driver(final String card) throws IOException {
        return NetlinkRecording.driver(response("driver " + card + " "));
    }

    private byte[] response(final String name) throws IOException {
        return responses(name).stream().findFirst().orElseThrow(() -> new IOException(name + "was refused"));
    }

    private List<byte[]> responses(final String name) {
        return lines.stream()
                .filter(line -> line.startsWith(name))
                .map(line -> HexFormat.of().parseHex(line.substring(name.length())))
                .toList();
    }
}
