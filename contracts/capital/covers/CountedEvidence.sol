// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {AepId, Anchor, AnchorFlags, AnchorState} from "../../evidence/IEvidenceRegistry.sol";
import {IWindowHistory, Pack} from "../../evidence/IWindowHistory.sol";
import {EvidenceGrade, Terms} from "../ITermsStore.sol";

enum Verdict {
    Waiting, // no evidence, and there is still time for it
    Open, // evidence, and something can still change which of it counts
    Counts,
    None // no evidence, and no time left for it
}

/// @dev Of the last pack, unless the verdict is Waiting or None.
struct Reading {
    Verdict verdict;
    AepId aepId;
    int64 value;
}

/// @title Which evidence of a window counts
/// @notice Of the packs that the terms accept, listed before their deadline and within one challenge window of the first that is
/// not void, the last that is not void. All times are the registry's running time.
/// @dev INV-CAP-25: what counts, once it does, counts for ever. Take the packs that are not void. `first` is the first of them,
/// `sure` the first that is final. However open packs end, the first one left lies between the two. So the last pack within a
/// challenge window of `sure` counts for certain if it is final, lies within one of `first` too, and no pack can come that would
/// lie within one of `sure`. If any of these fails, some end of open packs, or a pack to come, makes another one count.
library CountedEvidence {
    error Covers_WrongHistory(bytes32 given, bytes32 expected);

    /// @param packs all packs of the terms' window, in order
    /// @param deadline on running time, exclusive
    function read(
        IWindowHistory registry,
        uint256 challengeSeconds,
        Terms memory terms,
        uint256 deadline,
        Pack[] calldata packs
    ) internal view returns (Reading memory reading) {
        _requireAll(registry, terms, packs);
        return readAssuming(registry, challengeSeconds, terms, deadline, packs, 0);
    }

    /// @notice As `read`, for packs that it has checked. Assumes that brief disputes uphold the packs listed before `upheldBefore`, unless
    /// somebody extended them.
    function readAssuming(
        IWindowHistory registry,
        uint256 challengeSeconds,
        Terms memory terms,
        uint256 deadline,
        Pack[] calldata packs,
        uint256 upheldBefore
    ) internal view returns (Reading memory reading) {
        uint256 first = type(uint256).max;
        uint256 end = deadline; // no pack can count from here on
        uint256 last;
        bool isLastFinal;
        bool isAnyFinal;
        for (uint256 i = 0; i < packs.length && packs[i].listedAt < end; ++i) {
            (Anchor memory anchor, AnchorState state) = registry.anchorOf(packs[i].aepId);
            if (state == AnchorState.Void || !_isAccepted(terms, anchor)) continue;
            (last, reading.aepId, reading.value) = (packs[i].listedAt, packs[i].aepId, anchor.value);
            if (first == type(uint256).max) first = last;
            isLastFinal =
                state == AnchorState.Final ||
                state == AnchorState.Upheld ||
                (last < upheldBefore && _isBrief(anchor));
            if (isLastFinal && !isAnyFinal) {
                isAnyFinal = true;
                if (last + challengeSeconds < end) end = last + challengeSeconds;
            }
        }
        bool isOver = registry.runningTime() >= end;
        if (first == type(uint256).max) {
            reading.verdict = isOver ? Verdict.None : Verdict.Waiting;
        } else {
            bool isSure = isOver && isLastFinal && last < first + challengeSeconds;
            reading.verdict = isSure ? Verdict.Counts : Verdict.Open;
        }
    }

    function _requireAll(IWindowHistory registry, Terms memory terms, Pack[] calldata packs) private view {
        bytes32 given;
        for (uint256 i = 0; i < packs.length; ++i) {
            given = keccak256(abi.encode(given, packs[i].aepId, packs[i].listedAt));
        }
        bytes32 expected = registry.historyOf(terms.feedId, terms.from, terms.to);
        if (given != expected) revert Covers_WrongHistory(given, expected);
    }

    function _isBrief(Anchor memory anchor) private pure returns (bool) {
        return anchor.flags & (AnchorFlags.BRIEF | AnchorFlags.EXTENDED) == AnchorFlags.BRIEF;
    }

    function _isAccepted(Terms memory terms, Anchor memory anchor) private pure returns (bool) {
        if (anchor.eql < terms.minEql) return false;
        return terms.evidence == EvidenceGrade.Provisional || anchor.flags & AnchorFlags.PROVISIONAL == 0;
    }
}
