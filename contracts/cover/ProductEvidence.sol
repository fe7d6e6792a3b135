// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {AepId, Anchor, AnchorState, FeedId} from "../evidence/IEvidenceRegistry.sol";
import {Pack} from "../evidence/IWindowHistory.sol";
import {CountedEvidence, Reading, Rules, Standing} from "./CountedEvidence.sol";
import {ICoverProducts, Part, Windows} from "./ICoverProducts.sol";

/// @dev How far a list of packs has been read.
struct Cursor {
    uint256 next;
}

/// @title The evidence of all windows of one product
library ProductEvidence {
    /// @notice Reads the product's history, which begins at the cursor.
    /// @param isNeeded false for a fallback that does not count: its history is only checked and skipped
    function readHistory(
        Rules memory rules,
        Part memory part,
        Windows memory windows,
        Pack[] calldata packs,
        Cursor memory cursor,
        bool isNeeded
    ) internal view returns (Reading memory total) {
        total.isOver = true;
        (uint256 length, uint256 step) = _shapeOf(part, windows);
        for (uint256 from = part.from; from + length <= part.to; from += step) {
            uint256 start = cursor.next;
            _skipHistory(
                rules.registry.historyOf(rules.product.feedId, uint40(from), uint40(from + length)),
                packs,
                cursor
            );
            if (isNeeded) _add(total, CountedEvidence.read(rules, packs[start:cursor.next]));
        }
    }

    /// @notice Reads packs that the caller chose. Each must count for an any-reading product whose deadline has not passed.
    function readChosen(
        Rules memory rules,
        Part memory part,
        Windows memory windows,
        Pack[] calldata packs
    ) internal view returns (Reading memory total) {
        for (uint256 i = 0; i < packs.length; ++i) {
            AepId aepId = packs[i].aepId;
            (FeedId feedId, Anchor memory anchor, AnchorState state) = rules.registry.evidenceOf(aepId);
            Standing standing = CountedEvidence.standingOf(rules, aepId, anchor, state);
            if (
                FeedId.unwrap(feedId) != FeedId.unwrap(rules.product.feedId) ||
                standing < Standing.Disputed ||
                !_isWindow(part, windows, anchor)
            ) revert ICoverProducts.Products_WrongReading(part.productId, aepId);
            CountedEvidence.keepHighest(total, CountedEvidence.readingOf(rules, aepId, anchor.value, standing));
        }
    }

    /// @notice Returns 0 if no window fits.
    function countWindows(Part memory part, Windows memory windows) internal pure returns (uint256) {
        if (part.from >= part.to) return 0;
        (uint256 length, uint256 step) = _shapeOf(part, windows);
        return part.from + length > part.to ? 0 : (part.to - part.from - length) / step + 1;
    }

    function _add(Reading memory total, Reading memory one) private pure {
        CountedEvidence.keepHighest(total, one);
        if (!one.isOver) total.isOver = false;
        if (one.deadline > total.deadline) total.deadline = one.deadline;
        if (one.hasFalseAep) total.hasFalseAep = true;
        if (AepId.unwrap(one.openAep) != 0) total.openAep = one.openAep;
    }

    function _skipHistory(bytes32 expected, Pack[] calldata packs, Cursor memory cursor) private pure {
        bytes32 given;
        while (given != expected) {
            if (cursor.next == packs.length) revert ICoverProducts.Covers_WrongHistory(given, expected);
            Pack calldata pack = packs[cursor.next++];
            given = keccak256(abi.encode(given, pack.aepId, pack.listedAt));
        }
    }

    function _isWindow(Part memory part, Windows memory windows, Anchor memory anchor) private pure returns (bool) {
        return
            anchor.from >= part.from &&
            anchor.to <= part.to &&
            anchor.to - anchor.from == windows.lengthSeconds &&
            (anchor.from - part.from) % windows.stepSeconds == 0;
    }

    /// @dev A product without windows has one: the whole period.
    function _shapeOf(Part memory part, Windows memory windows) private pure returns (uint256 length, uint256 step) {
        if (windows.lengthSeconds != 0) return (windows.lengthSeconds, windows.stepSeconds);
        if (part.from >= part.to) revert ICoverProducts.Products_WrongPeriod(part.productId, part.from, part.to);
        return (part.to - part.from, part.to - part.from);
    }
}
