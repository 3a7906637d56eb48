@NullMarked
package io.stowage.bench.daemons;

import org.jspecify.annotations.NullMarked;
