package io.stowage.server.http;

import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.DecoderResult;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseEncoder;
import io.netty.handler.codec.http.HttpStatusClass;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The rules of HTTP/1.1 that the admin port and the JSON API share.
 *
 * <ul>
 *   <li>A request without a valid {@link HostHeader} is marked as malformed.
 *   <li>An absolute target is reduced to its path and query, and its authority replaces {@code Host} (RFC 9112, 3.2.2).
 *   <li>The response to HEAD keeps its headers and loses its body.
 *   <li>Every final response has a {@code Date}.
 *   <li>A client may close its sending side after the request, and still gets the response.
 * </ul>
 */
public final class HttpPipeline {
    private static final Pattern ABSOLUTE_TARGET = Pattern.compile("(?is)https?://([^/?#]*)/?(.*)");
    private static final DateTimeFormatter DATE = DateTimeFormatter.ofPattern(
                    "EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.US)
            .withZone(ZoneOffset.UTC);

    private HttpPipeline() {}

    /**
     * Adds the handlers to a connection.
     *
     * @param handler answers one request at a time, and none that was pipelined. After a {@code ChannelInputShutdownEvent} it has to close the
     *     connection as soon as it owes no response.
     */
    public static void install(final Channel channel, final RequestDecoder decoder, final ChannelHandler handler) {
        final Encoder encoder = new Encoder();
        channel.config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
        channel.pipeline().addLast(decoder, encoder, new Rules(encoder), handler);
    }

    /** Returns whether the HTTP handlers are installed on a connection. */
    public static boolean isInstalled(final Channel channel) {
        return channel.pipeline().get(Rules.class) != null;
    }

    private static final class Encoder extends HttpResponseEncoder {
        private boolean omitsBody;

        @Override
        protected boolean isContentAlwaysEmpty(final HttpResponse response) {
            return omitsBody || super.isContentAlwaysEmpty(response);
        }
    }

    private static final class Rules extends ChannelDuplexHandler {
        private final Encoder encoder;

        /** The method of the request that is answered next. */
        private @Nullable HttpMethod method;

        Rules(final Encoder encoder) {
            this.encoder = encoder;
        }

        @Override
        public void channelRead(final ChannelHandlerContext context, final Object message) {
            if (message instanceof HttpRequest request && method == null) {
                method = request.method();
                if (request.decoderResult().isSuccess()) {
                    resolveHost(request);
                }
            }
            context.fireChannelRead(message);
        }

        private static void resolveHost(final HttpRequest request) {
            final Matcher target = ABSOLUTE_TARGET.matcher(request.uri());
            final boolean isAbsolute = target.matches();
            if (!HostHeader.isValidIn(request) || (isAbsolute && !HostHeader.isValidAuthority(target.group(1)))) {
                request.setDecoderResult(DecoderResult.failure(new HostHeader.InvalidHostException()));
            } else if (isAbsolute) {
                reduce(request, target.group(1), '/' + target.group(2));
            }
        }

        private static void reduce(final HttpRequest request, final String authority, final String path) {
            try {
                request.setUri(path).headers().set(HttpHeaderNames.HOST, authority);
            } catch (final IllegalArgumentException controlCharacter) {
                request.setDecoderResult(DecoderResult.failure(controlCharacter));
            }
        }

        @Override
        public void write(final ChannelHandlerContext context, final Object message, final ChannelPromise promise) {
            if (message instanceof HttpResponse response
                    && response.status().codeClass() != HttpStatusClass.INFORMATIONAL) {
                response.headers().set("Date", DATE.format(Instant.now()));
                encoder.omitsBody = HttpMethod.HEAD.equals(method);
                method = null;
            }
            final var _ = context.write(message, promise);
        }
    }
}
