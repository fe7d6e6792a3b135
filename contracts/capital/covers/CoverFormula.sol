// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";

import {Terms} from "../ITermsStore.sol";
import {Combination, CoverTerms} from "./ICoverStore.sol";

/// @title The combined payout of a cover's parts
/// @dev Never falls when a part pays more. So what is certain can be paid before all parts are, and nothing has to come back.
library CoverFormula {
    uint256 internal constant ONE_BPS = 10_000;
    uint256 internal constant YEAR = 365 days;

    /// @param parts in order of their windows' starts
    /// @param payouts of the parts
    function due(
        CoverTerms memory terms,
        Terms[] memory parts,
        uint256[] memory payouts
    ) internal pure returns (uint256 total) {
        if (terms.combination != Combination.Sum) {
            uint256 picked = _pick(terms.combination, payouts);
            return Math.min(_ofYear(terms, Math.min(picked, terms.occurrenceAssets)), terms.limitAssets);
        }
        uint256 occurrence;
        uint256 year;
        for (uint256 i = 0; i < parts.length; ++i) {
            occurrence += payouts[i];
            bool isLast = i + 1 == parts.length;
            if (!isLast && parts[i + 1].from == parts[i].from) continue;
            year += Math.min(occurrence, terms.occurrenceAssets);
            occurrence = 0;
            if (!isLast && _yearOf(parts, i + 1) == _yearOf(parts, i)) continue;
            total += _ofYear(terms, year);
            year = 0;
        }
        return Math.min(total, terms.limitAssets);
    }

    /// @dev The payout of a year, less the charge for restoring the limit, rounded against the holder.
    function _ofYear(CoverTerms memory terms, uint256 year) private pure returns (uint256) {
        uint256 paid = Math.min(year, terms.annualAssets);
        uint256 restored = Math.min(paid, terms.annualAssets - terms.occurrenceAssets);
        return paid - Math.ceilDiv(restored * terms.reinstatementBps, ONE_BPS);
    }

    function _pick(Combination combination, uint256[] memory payouts) private pure returns (uint256 picked) {
        picked = payouts[0];
        for (uint256 i = 1; i < payouts.length; ++i) {
            picked = combination == Combination.Largest ? Math.max(picked, payouts[i]) : Math.min(picked, payouts[i]);
        }
    }

    function _yearOf(Terms[] memory parts, uint256 i) private pure returns (uint256) {
        return (parts[i].from - parts[0].from) / YEAR;
    }
}
