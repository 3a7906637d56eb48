package io.stowage.examples.blockstore;

import com.sun.net.httpserver.HttpExchange;
import io.stowage.client.SessionContext;
import io.stowage.client.StowageException;
import io.stowage.codecs.Provision;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;

/**
 * The extent manager of the block store. It serves volumes over NBD, and takes orders over HTTP:
 *
 * <pre>
 *  PUT    /NAME/10G         creates a thin volume
 *  PUT    /NAME/10G/thick   creates a thick one
 *  DELETE /NAME
 *  GET    /                 lists the volumes, and what the keeper has still to do
 * </pre>
 */
public final class VolumeService {
    private VolumeService() {}

    /** Runs until it is killed, or the server refuses it for good. */
    public static void main(final String... args) throws InterruptedException {
        if (args.length != 6) {
            System.err.println("usage: VolumeService aeron:udp?endpoint=HOST:5707 SECRETS ID TABLE NBD-PORT HTTP-PORT");
            System.exit(2);
        }
        try {
            final SessionContext session = new SessionContext()
                    .channel(args[0])
                    .secretsFile(Path.of(args[1]))
                    .embeddedDriver(true)
                    .senderId(Integer.parseInt(args[2]))
                    .incarnation(System.currentTimeMillis())
                    .errorHandler(error -> System.err.println(error.getMessage()));
            final Volumes volumes = new Volumes(session, new Table(Path.of(args[3])));
            NbdServer.start(Integer.parseInt(args[4]), volumes);
            Http.serve("127.0.0.1", Integer.parseInt(args[5]), request -> answer(volumes, request));
            System.out.println("serves nbd://127.0.0.1:" + args[4]);
            volumes.run();
        } catch (final StowageException | IOException | IllegalArgumentException failure) {
            System.err.println(failure.getMessage());
        }
        System.exit(1);
    }

    private static byte[] answer(final Volumes volumes, final HttpExchange request)
            throws IOException, InterruptedException {
        final String[] words = request.getRequestURI().getPath().substring(1).split("/", -1);
        final String method = request.getRequestMethod();
        final String provision = words.length > 2 ? words[2].toUpperCase(Locale.ROOT) : "THIN";
        if (method.equals("PUT") && words.length > 1 && provision.matches("THIN|THICK")) {
            volumes.create(words[0], Volume.parseSize(words[1]), Provision.valueOf(provision));
        } else if (method.equals("DELETE")) {
            volumes.delete(words[0]);
        } else if (!method.equals("GET")) {
            throw new IllegalArgumentException("use PUT /NAME/10G, PUT /NAME/10G/thick, DELETE /NAME or GET /");
        }
        final StringBuilder page = new StringBuilder();
        for (final Volume volume : volumes.all().values()) {
            page.append(volume.name() + " " + (volume.bytes() >> 20) + "M " + volume.provision() + "\n");
        }
        return Http.text(page.append(volumes.status()).append('\n').toString());
    }
}
