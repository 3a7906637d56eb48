package io.stowage.tools.agent;

import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Catches SIGHUP, the conventional request to reload the configuration, which would otherwise end the process. */
final class Hangup {
    private static final Logger LOGGER = LoggerFactory.getLogger(Hangup.class);

    private final AtomicBoolean isReceived = new AtomicBoolean();

    private Hangup() {}

    /**
     * Installs the signal handler. It uses reflection because Java has no alternative to {@code sun.misc.Signal}, and
     * the compiler's warning about that class cannot be suppressed.
     */
    static Hangup listen() {
        final Hangup hangup = new Hangup();
        try {
            final Class<?> signal = Class.forName("sun.misc.Signal");
            final Class<?> handler = Class.forName("sun.misc.SignalHandler");
            final Object onSignal = Proxy.newProxyInstance(
                    Hangup.class.getClassLoader(), new Class<?>[] {handler}, (_, method, arguments) -> {
                        if (method.getDeclaringClass() == Object.class) {
                            return method.invoke(hangup, arguments);
                        }
                        hangup.isReceived.set(true);
                        return null;
                    });
            final Method handle = signal.getMethod("handle", signal, handler);
            final Object before =
                    handle.invoke(null, signal.getConstructor(String.class).newInstance("HUP"), onSignal);
            if (handler.getField("SIG_IGN").get(null).equals(before)) {
                LOGGER.info("SIGHUP is ignored here, as under nohup: new disks need a restart of the agent");
            }
        } catch (final ReflectiveOperationException unsupported) {
            LOGGER.warn("SIGHUP cannot be handled, so new disks need a restart of the agent", unsupported);
        }
        return hangup;
    }

    /** Returns whether SIGHUP was received since the last call. */
    boolean take() {
        return isReceived.getAndSet(false);
    }
}
