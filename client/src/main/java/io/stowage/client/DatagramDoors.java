package io.stowage.client;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.List;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * The UDP endpoints to which a chunk sends its connect request: that of a single server, or those of all members. Each
 * endpoint gets the request as soon as its host name is resolved.
 */
final class DatagramDoors {
    private static final class Door {
        final InetSocketAddress name;

        /** The address look-up that a pending request waits for, or null if no request is pending. */
        @Nullable
        Future<InetSocketAddress> lookup;

        /** The address to which the last request was sent. */
        @Nullable
        InetSocketAddress address;

        /** Why the last request could not be sent, or null if it was sent. */
        @Nullable
        String trouble;

        Door(final InetSocketAddress name) {
            this.name = name;
        }
    }

    private final List<Door> doors;

    DatagramDoors(final String channel) {
        doors = DoorChannel.DATAGRAM.parse(channel).stream().map(Door::new).toList();
    }

    int count() {
        return doors.size();
    }

    /** Schedules a request to every endpoint and starts resolving its address. */
    void askAll() {
        for (final Door door : doors) {
            if (door.lookup == null) {
                door.lookup = Lookup.address(door.name);
            }
        }
    }

    /** Sends the request to each scheduled endpoint whose address is resolved. Returns true if any was sent. */
    boolean send(final DatagramChannel channel, final ByteBuffer request) {
        boolean isSent = false;
        for (final Door door : doors) {
            final InetSocketAddress address = door.lookup == null ? null : Lookup.poll(door.lookup);
            if (address != null) {
                door.lookup = null;
                door.trouble = trouble(channel, request, address);
                if (door.trouble == null) {
                    door.address = address;
                    isSent = true;
                }
            }
        }
        return isSent;
    }

    /** Returns whether a request was sent to the given address. */
    boolean isAsked(final InetSocketAddress from) {
        for (final Door door : doors) {
            final InetSocketAddress asked = door.address;
            if (asked != null
                    && asked.getPort() == from.getPort()
                    && (asked.getAddress().isAnyLocalAddress()
                            || asked.getAddress().equals(from.getAddress()))) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether any pending request is waiting for a DNS look-up. */
    boolean awaitsNameService() {
        return doors.stream()
                .anyMatch(door -> door.lookup != null && Lookup.needsNameService(door.name.getHostString()));
    }

    /** Returns whether the last send failed for every endpoint. */
    boolean areAllInTrouble() {
        for (final Door door : doors) {
            if (door.trouble == null) {
                return false;
            }
        }
        return true;
    }

    /** Returns the send errors in parentheses, to append to a message, or an empty string if there are none. */
    String troubleText() {
        final List<String> texts = doors.stream()
                .filter(door -> door.trouble != null)
                .map(door -> String.valueOf(door.trouble))
                .distinct()
                .toList();
        return texts.isEmpty() ? "" : " (" + String.join("; ", texts) + ")";
    }

    private static @Nullable String trouble(
            final DatagramChannel channel, final ByteBuffer request, final InetSocketAddress to) {
        if (to.isUnresolved()) {
            return "there is no host " + to.getHostString();
        }
        try {
            channel.send(request.rewind(), to);
            return null;
        } catch (final IOException e) {
            return String.valueOf(e.getMessage());
        } catch (final UnsupportedAddressTypeException noIpv6) {
            return "this JVM has no IPv6 for " + to.getHostString();
        }
    }
}
