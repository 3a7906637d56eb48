package io.stowage.client.keeper.internal.tiering;

/** Receives the outcomes of conversions. */
interface ConversionListener {
    /** Called when an attempt ends. {@code isSaved} is false if the extent is unchanged. */
    void onEnded(long extent, ConversionPlan plan, boolean isSaved);
}
