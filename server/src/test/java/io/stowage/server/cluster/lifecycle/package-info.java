@NullMarked
package io.stowage.server.cluster.lifecycle;

import org.jspecify.annotations.NullMarked;
