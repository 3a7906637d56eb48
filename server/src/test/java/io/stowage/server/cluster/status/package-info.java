@NullMarked
package io.stowage.server.cluster.status;

import org.jspecify.annotations.NullMarked;
