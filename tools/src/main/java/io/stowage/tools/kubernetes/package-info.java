/** What the Helm chart's pods need from the Kubernetes API. */
@NullMarked
package io.stowage.tools.kubernetes;

import org.jspecify.annotations.NullMarked;
