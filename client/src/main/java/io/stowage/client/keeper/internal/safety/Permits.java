package io.stowage.client.keeper.internal.safety;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.internal.calls.TableUnavailableException;
import io.stowage.client.keeper.internal.guard.Action;
import io.stowage.client.keeper.internal.guard.Action.Overwrite;
import io.stowage.client.keeper.internal.guard.Evidence.Place;
import io.stowage.client.keeper.internal.guard.SegmentGuard;
import io.stowage.client.keeper.internal.guard.Verdict;
import io.stowage.client.keeper.internal.guard.Verdict.Permit;
import io.stowage.client.keeper.internal.listing.Listings;
import io.stowage.client.keeper.internal.table.TableAccess;
import io.stowage.client.keeper.internal.writes.PermitExpiredException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Asks the {@link SegmentGuard} with fresh evidence, and requests the listings that it waits for. */
@SuppressWarnings("doclint:missing")
public final class Permits {
    private final EvidenceCollector evidence;
    private final Listings listings;
    private final TableAccess table;

    public Permits(final EvidenceCollector evidence, final Listings listings, final TableAccess table) {
        this.evidence = evidence;
        this.listings = listings;
        this.table = table;
    }

    public Verdict request(final Extent extent, final Action action) {
        return request(extent.id(), extent, action);
    }

    /** Judges an action. {@code extent} is the entry that the table has just returned for the id. */
    public Verdict request(final long id, final @Nullable Extent extent, final Action action) {
        final Verdict verdict = SegmentGuard.judge(evidence.collect(id, extent, placesOf(action)), action);
        if (verdict instanceof Verdict.Wait wait) {
            wait.toList().forEach(listings::requestListing);
            wait.toConfirm().forEach(listings::requestConfirmation);
        } else if (verdict instanceof Verdict.Refusal refusal) {
            refusal.toList().forEach(listings::requestListing);
        }
        return verdict;
    }

    /**
     * Reads the table and judges a permit's action again.
     *
     * @throws PermitExpiredException if the guard would not issue the permit now.
     * @throws TableUnavailableException if the table fails.
     */
    void requireCurrent(final Permit permit) {
        require(permit.extentId(), table.extent(permit.extentId()), permit.action());
    }

    /** Like {@link #request}, but throws {@link PermitExpiredException} unless the action is permitted. */
    void require(final long id, final @Nullable Extent extent, final Action action) {
        switch (request(id, extent, action)) {
            case Permit ignored -> {}
            case Verdict.Wait wait ->
                throw new PermitExpiredException(wait.rule().text());
            case Verdict.Refusal refusal ->
                throw new PermitExpiredException(refusal.rule().text());
        }
    }

    private static List<Place> placesOf(final Action action) {
        return switch (action) {
            case Action.Deletion deletion -> List.of(deletion.place());
            case Overwrite overwrite -> overwrite.destinations();
            default -> List.of();
        };
    }
}
