@NullMarked
package io.stowage.server.cluster.join;

import org.jspecify.annotations.NullMarked;
