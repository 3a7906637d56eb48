/** Tests of the tarball, the Debian package, the container image and the release script. */
@NullMarked
package io.stowage.system.packages;

import org.jspecify.annotations.NullMarked;
