package io.stowage.tools.cli;

import ch.qos.logback.classic.AsyncAppender;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.FileAppender;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.spi.ContextAwareBase;
import io.stowage.server.audit.AuditLog;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.slf4j.LoggerFactory;

/**
 * Configures logging: off for short commands, to standard error for servers, and to a file for {@code up}, which shows
 * a live view. It is registered with Logback as a service, so that no configuration file has to be parsed at startup.
 */
public final class Logs extends ContextAwareBase implements Configurator {
    private static final int QUEUED_LINES = 4_096;
    private static final String PATTERN = "%d{yyyy-MM-dd'T'HH:mm:ss.SSS} %-5level %logger{0} - %msg%n%ex{short}";

    /** Instantiated by Logback. */
    public Logs() {}

    @Override
    public ExecutionStatus configure(final LoggerContext context) {
        context.getLogger(Logger.ROOT_LOGGER_NAME).setLevel(Level.OFF);
        return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
    }

    /** Sends log output to standard error. */
    public static void toStandardError() {
        final ConsoleAppender<ILoggingEvent> console = new ConsoleAppender<>();
        console.setTarget("System.err");
        start(console);
    }

    /** Moves the writing of log output to another thread. Lines are dropped while it is blocked. Run the result to flush and end the output. */
    public static Runnable inBackground() {
        final LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
        final Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
        final AsyncAppender queue = new AsyncAppender();
        queue.setContext(context);
        queue.setNeverBlock(true);
        queue.setQueueSize(QUEUED_LINES);
        root.iteratorForAppenders().forEachRemaining(appender -> {
            queue.addAppender(appender);
            root.detachAppender(appender);
        });
        queue.start();
        root.addAppender(queue);
        return queue::stop;
    }

    /** Discards all further log output. */
    public static void off() {
        ((LoggerContext) LoggerFactory.getILoggerFactory())
                .getLogger(Logger.ROOT_LOGGER_NAME)
                .detachAndStopAllAppenders();
    }

    /** Sends log output to a file, so that it does not disturb a live view. */
    public static void toFile(final Path file) {
        final FileAppender<ILoggingEvent> appender = new FileAppender<>();
        appender.setFile(file.toString());
        start(appender);
    }

    private static void start(final OutputStreamAppender<ILoggingEvent> appender) {
        final LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
        final PatternLayoutEncoder encoder = new PatternLayoutEncoder() {
            @Override
            public byte[] encode(final ILoggingEvent event) {
                return event.getLoggerName().equals(AuditLog.LOGGER_NAME)
                        ? (event.getMessage() + '\n').getBytes(StandardCharsets.UTF_8)
                        : super.encode(event);
            }
        };
        encoder.setContext(context);
        encoder.setPattern(PATTERN);
        encoder.start();
        appender.setContext(context);
        appender.setEncoder(encoder);
        appender.start();
        final Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
        root.detachAndStopAllAppenders();
        final SingleWriterAppender shared = new SingleWriterAppender(appender);
        shared.setContext(context);
        shared.start();
        root.addAppender(shared);
        root.setLevel(Level.WARN);
        context.getLogger("io.stowage").setLevel(Level.INFO);
        // Netty warns about every aborted connection; the listener logs a summary instead.
        context.getLogger("io.netty").setLevel(Level.ERROR);
    }
}
