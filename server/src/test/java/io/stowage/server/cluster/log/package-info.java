@NullMarked
package io.stowage.server.cluster.log;

import org.jspecify.annotations.NullMarked;
