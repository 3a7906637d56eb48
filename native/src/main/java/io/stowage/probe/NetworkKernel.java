package io.stowage.probe;

import io.stowage.probe.linux.EthtoolIoctl;
import io.stowage.probe.linux.EthtoolIoctl.LinkSettings;
import io.stowage.probe.linux.NetworkAddress;
import io.stowage.probe.linux.NetworkLink;
import java.io.IOException;
import java.util.List;

/** What the kernel answers about network cards: this machine's, or one whose answers were recorded. */
interface NetworkKernel {
    /** This machine's. */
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

    /**
     * All cards.
     *
     * @throws IOException with the reason why they cannot be listed
     */
    List<NetworkLink> links() throws IOException;

    /**
     * The addresses of all cards.
     *
     * @throws IOException with the reason why they cannot be listed
     */
    List<NetworkAddress> addresses() throws IOException;

    /**
     * Speed and duplex.
     *
     * @throws IOException with the reason why it does not
     */
    LinkSettings linkSettings(String card) throws IOException;

    /**
     * The driver.
     *
     * @throws IOException with the reason why it has none
     */
    String driver(String card) throws IOException;
}
