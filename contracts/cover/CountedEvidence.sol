// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";

import {PayoutFormula} from "../capital/PayoutFormula.sol";
import {AepId, Anchor, AnchorFlags, AnchorState} from "../evidence/IEvidenceRegistry.sol";
import {IWindowHistory, Pack} from "../evidence/IWindowHistory.sol";
import {IFalseEvidence} from "../interfaces/IFalseEvidence.sol";
import {Product} from "./ICoverProducts.sol";

/// @dev What decides the readings of one product in one cover.
// solhint-disable-next-line gas-struct-packing
struct Rules {
    IWindowHistory registry;
    IFalseEvidence bonds; // 0: nothing is known to be false
    Product product;
    uint256 formulaHeader;
    uint256[] formulaWords;
    uint256 challengeSeconds;
    uint256 runningTime; // now
    uint256 pausedSeconds; // before the cover was offered
    uint256 deadline; // running time, exclusive
    uint256 cutoffAt; // block time: only evidence that is final by then counts
    uint256 waitsUntil; // block time: missing evidence is not awaited longer
    bool countsDisputed;
    AepId falseAep;
}

// solhint-disable-next-line gas-struct-packing
struct Reading {
    bool isOver;
    bool hasReading; // the next four fields are set
    bool isDisputed;
    AepId aepId;
    int64 value;
    uint256 payoutWad;
    uint256 deadline; // with the extensions for void and false packs
    bool hasFalseAep; // `Rules.falseAep` came in time to count
    AepId openAep; // an open pack of a window that has a false one
}

enum Standing {
    Ignored, // the product does not accept it
    Void,
    False,
    Open,
    Disputed, // and the pool pays on it meanwhile
    Final
}

/// @title Which evidence of a window counts
/// @notice `contracts/cover/README.md` states the rule. Settlement and compensation both use it.
/// @dev INV-CAP-25: what counts for a whole window counts until it is proved false. Of the packs that are not void, `first` is the
/// first, and `sure` the first that is final. However open packs end, the first one left lies between the two, and is in time: a void
/// pack extends the deadline by more than a challenge window. So the last pack within a challenge window of `sure` counts for certain
/// if it is final, lies within one of `first` too, and no pack can come that would lie within one of `sure`.
library CountedEvidence {
    uint256 private constant NEVER = type(uint256).max;
    /// @dev The registry's, and the length of an extension.
    uint256 private constant DISPUTE_SECONDS = 14 days;
    uint256 private constant BRIEF_DISPUTE_SECONDS = 4 days;
    /// @dev The least time to sign a window again after its pack was voided.
    uint256 private constant REOPEN_SECONDS = 14 days;
    /// @dev The time for the next committee to replace false evidence. The rest of the liability is for reporting the loss.
    uint256 private constant REPLACE_SECONDS = 28 days;

    /// @dev One window, while its packs are read.
    struct Scan {
        uint256 first;
        uint256 last;
        uint256 end; // no revision counts from here on
        bool isLastFinal;
        bool hasFalse;
        AepId openAep;
    }

    /// @param packs all packs of one window, in order
    function read(Rules memory rules, Pack[] calldata packs) internal view returns (Reading memory reading) {
        bool takesHighest = rules.product.paysAnyReading;
        Scan memory scan;
        (scan.first, scan.end, reading.deadline) = (NEVER, NEVER, rules.deadline);
        for (uint256 i = 0; i < packs.length; ++i) {
            bool isRevision = !takesHighest && scan.first != NEVER;
            if (packs[i].listedAt >= (isRevision ? scan.end : reading.deadline)) break;
            _scan(rules, scan, reading, packs[i]);
        }
        if (scan.hasFalse) reading.openAep = scan.openAep;

        if (takesHighest || scan.first == NEVER) {
            bool isLate = rules.runningTime >= reading.deadline || block.timestamp >= rules.waitsUntil;
            reading.isOver = isLate && AepId.unwrap(scan.openAep) == 0;
            return reading;
        }
        reading.hasReading =
            (rules.runningTime >= scan.end || block.timestamp >= rules.cutoffAt) &&
            scan.isLastFinal &&
            scan.last < scan.first + rules.challengeSeconds;
        reading.isOver = reading.hasReading && !reading.isDisputed;
    }

    function standingOf(
        Rules memory rules,
        AepId aepId,
        Anchor memory anchor,
        AnchorState state
    ) internal view returns (Standing) {
        bool isProvisional = anchor.flags & AnchorFlags.PROVISIONAL != 0;
        if (anchor.eql < rules.product.minEql || (isProvisional && !rules.product.acceptsProvisional))
            return Standing.Ignored;
        if (address(rules.bonds) != address(0) && rules.bonds.falseBy(aepId) != 0) return Standing.False;
        if (state == AnchorState.Void || (block.timestamp >= rules.cutoffAt && anchor.finalAt > rules.cutoffAt))
            return Standing.Void;
        if (state == AnchorState.Final || state == AnchorState.Upheld) return Standing.Final;
        // a challenge window after the dispute began: time for a ruling or a proof
        bool isPaid =
            rules.countsDisputed &&
                state == AnchorState.Disputed &&
                block.timestamp + _disputeSeconds(anchor) >= anchor.finalAt + rules.challengeSeconds;
        return isPaid ? Standing.Disputed : Standing.Open;
    }

    /// @notice Keeps the reading that pays more, and of equal ones the first that is not disputed.
    function keepHighest(Reading memory best, Reading memory other) internal pure {
        bool isBetter =
            !best.hasReading ||
                other.payoutWad > best.payoutWad ||
                (other.payoutWad == best.payoutWad && best.isDisputed && !other.isDisputed);
        if (!other.hasReading || !isBetter) return;
        (best.hasReading, best.isDisputed) = (true, other.isDisputed);
        (best.aepId, best.value, best.payoutWad) = (other.aepId, other.value, other.payoutWad);
    }

    function readingOf(
        Rules memory rules,
        AepId aepId,
        int64 value,
        Standing standing
    ) internal pure returns (Reading memory reading) {
        (reading.hasReading, reading.isDisputed) = (true, standing == Standing.Disputed);
        (reading.aepId, reading.value) = (aepId, value);
        reading.payoutWad = PayoutFormula.payoutWad(rules.formulaHeader, rules.formulaWords, value);
    }

    /// @notice Until when true evidence is awaited in place of this false one: 28 days after the last proof or the next committee's start.
    function replaceBy(IFalseEvidence bonds, AepId falseAep) internal view returns (uint256) {
        return bonds.closesAt(bonds.falseBy(falseAep)) + REPLACE_SECONDS - bonds.liabilitySeconds();
    }

    function _scan(Rules memory rules, Scan memory scan, Reading memory reading, Pack calldata pack) private view {
        (Anchor memory anchor, AnchorState state) = rules.registry.anchorOf(pack.aepId);
        Standing standing = standingOf(rules, pack.aepId, anchor, state);
        if (standing == Standing.Ignored) return;
        if (standing == Standing.Void || standing == Standing.False) {
            uint256 openSeconds = rules.challengeSeconds + _disputeSeconds(anchor);
            reading.deadline = Math.max(reading.deadline, pack.listedAt + REOPEN_SECONDS) + openSeconds;
            if (standing == Standing.Void) return;
            // a deadline like any other: if a later replacement counted too, the first to settle would decide
            reading.deadline = Math.max(reading.deadline, replaceBy(rules.bonds, pack.aepId) - rules.pausedSeconds);
            scan.hasFalse = true;
            if (AepId.unwrap(pack.aepId) == AepId.unwrap(rules.falseAep)) reading.hasFalseAep = true;
            return;
        }

        if (standing != Standing.Final) scan.openAep = pack.aepId;
        if (scan.first == NEVER) scan.first = pack.listedAt;
        (scan.last, scan.isLastFinal) = (pack.listedAt, standing != Standing.Open);
        if (standing == Standing.Open) return;

        Reading memory one = readingOf(rules, pack.aepId, anchor.value, standing);
        if (rules.product.paysAnyReading) return keepHighest(reading, one);
        if (scan.end == NEVER) scan.end = pack.listedAt + rules.challengeSeconds;
        (reading.aepId, reading.value, reading.payoutWad) = (one.aepId, one.value, one.payoutWad);
        if (one.isDisputed) reading.isDisputed = true;
    }

    /// @dev From the start of a pack's dispute to its timeout. The registry does not record when a pack was voided.
    function _disputeSeconds(Anchor memory anchor) private pure returns (uint256 total) {
        if (anchor.flags & AnchorFlags.DISPUTED == 0) return 0;
        total = anchor.flags & AnchorFlags.BRIEF == 0 ? DISPUTE_SECONDS : BRIEF_DISPUTE_SECONDS;
        if (anchor.flags & AnchorFlags.EXTENDED != 0) total += DISPUTE_SECONDS;
    }
}
