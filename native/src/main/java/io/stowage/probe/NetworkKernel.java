package io.stowage.probe;

import io.stowage.probe.linux.EthtoolIoctl;
import io.stowage.probe.linux.EthtoolIoctl.LinkSettings;
import io.stowage.probe.linux.NetworkAddress;
import io.stowage.probe.linux.NetworkLink;
import java.io.IOException;
import java.util.List;

/** The kernel's queries about network interfaces, abstracted so that tests can use recorded responses. */
interface NetworkKernel {
    /** Queries this machine's kernel. */
    NetworkKernel LIVE = new NetworkKernel() {
        @Override
        public List<NetworkLink> links() throws IOException {
            return NetworkLink.all();
        }

        @Override
        public List<NetworkAddress> addresses() throws IOException {
            return NetworkAddress.all();
        }

        @Override
        public LinkSettings linkSettings(final String card) throws IOException {
            return EthtoolIoctl.linkSettings(card);
        }

        @Override
        public String driver(final String card) throws IOException {
            return EthtoolIoctl.driver(card);
        }
    };

    /** Lists all network interfaces. */
    List<NetworkLink> links() throws IOException;

    /** Lists the addresses of all interfaces. */
    List<NetworkAddress> addresses() throws IOException;

    /**
     * Returns an interface's speed and duplex mode.
     *
     * @throws IOException if its driver does not report them
     */
    LinkSettings linkSettings(String card) throws IOException;

    /**
     * Returns the name of an interface's driver.
     *
     * @throws IOException if it is not available
     */
    String driver(String card) throws IOException;
}
