/** Creates, renews and copies the certificates of a cluster. Servers and clients only read them, and do not use this package. */
@NullMarked
package io.stowage.tools.certificates;

import org.jspecify.annotations.NullMarked;
