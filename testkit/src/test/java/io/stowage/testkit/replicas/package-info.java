/** Tests the SDK's reads and writes of replicas on the test kit. */
@NullMarked
package io.stowage.testkit.replicas;

import org.jspecify.annotations.NullMarked;
