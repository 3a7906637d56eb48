package io.stowage.client;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.List;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/** The ports that a chunk asks for a session: that of a server, or those of all members. Each is asked as soon as its name is known. */
final class DatagramDoors {
    private static final class Door {
        final InetSocketAddress name;

        /** Set while a request waits for the address. */
        @Nullable
        Future<InetSocketAddress> lookup;

        /** Where the last request went. */
        @Nullable
        InetSocketAddress address;

        /** Why the last request did not leave. */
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

    /** Each is to get a request. */
    void askAll() {
        for (final Door door : doors) {
            if (door.lookup == null) {
                door.lookup = Lookup.address(door.name);
            }
        }
    }

    /** Sends the request to those that are to get one and whose names are known; true if it left for any. */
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

    /** Whether a request went there. */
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

    /** Whether a request waits for a name server. */
    boolean awaitsNameService() {
        return doors.stream()
                .anyMatch(door -> door.lookup != null && Lookup.needsNameService(door.name.getHostString()));
    }

    /** Whether no request can be sent to any. */
    boolean areAllInTrouble() {
        for (final Door door : doors) {
            if (door.trouble == null) {
                return false;
            }
        }
        return true;
    }

    /** Why some cannot be asked, in brackets; empty if all can. */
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
