/**
 * Scenario files: JSON Lines with one command per line, run in order against an in-process engine or a running server.
 *
 * <p>Tests, bug reports and the manual share this format. {@link io.stowage.scenario.ScenarioRunner} is the entry
 * point, and {@link io.stowage.scenario.ScenarioTarget} abstracts the engine or server.
 * {@link io.stowage.scenario.RequestLine} runs a single line, for JSON over HTTPS.
 */
@NullMarked
package io.stowage.scenario;

import org.jspecify.annotations.NullMarked;
