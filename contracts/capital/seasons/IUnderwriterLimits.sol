// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {FeedId} from "../../evidence/IEvidenceRegistry.sol";
import {EvidenceGrade, FormulaId, Readings} from "../ITermsStore.sol";

/// @notice The part of terms that stays the same from cover to cover. Its id is keccak256(abi.encode(template)).
struct Template {
    FeedId feedId;
    FormulaId formulaId;
    uint8 minEql;
    EvidenceGrade evidence;
    Readings readings;
}

/// @notice In storage one word: 96 + 64 + 32 + 32 + 32 bits.
struct TemplateLimits {
    uint96 maxGroupAssets; // most that covers of its group can pay in one quarter of a season, this one included
    uint64 expectedLossWad; // what a cover is expected to pay, of the most it can pay; 0: the template is not allowed
    uint32 maxWindowSeconds;
    uint32 minWaitingSeconds; // between binding a cover and the start of its window
    uint32 group; // of feeds that one event can move
}

/// @title Limits on the covers that a pool's underwriters may bind
/// @notice The pool's owner sets limits while no cover can be bound, and at least `choiceSeconds` before the next season starts.
/// So depositors know the limits of a season while they can still leave. An underwriter can be switched off at any time.
///
/// Covers of a group add up where their windows share a quarter of the season. What was bound counts until the season's end, also
/// after the cover has closed.
interface IUnderwriterLimits {
    event UnderwriterLimitSet(address indexed underwriter, uint96 maxAssets);
    event TemplateLimitsSet(bytes32 indexed templateId, Template template, TemplateLimits limits);

    error Limits_Fixed(uint256 season);
    error Limits_GroupTooLarge(uint256 maxGroupAssets, uint256 most);
    error Limits_CoverInAll(address underwriter, uint256 assets, uint256 maxAssets);
    error Limits_TemplateNotAllowed(bytes32 templateId);
    error Limits_WindowTooLong(uint256 windowSeconds, uint256 maxWindowSeconds);
    error Limits_WaitingTooShort(uint256 waitingSeconds, uint256 minWaitingSeconds);
    error Limits_PremiumTooSmall(uint256 premiumAssets, uint256 minPremiumAssets);
    error Limits_GroupFull(uint256 group, uint256 assets, uint256 maxGroupAssets);

    /// @notice Sets the maximum that all covers of an underwriter in one season can pay together. Restricted.
    function setUnderwriterLimit(address underwriter, uint96 maxAssets) external;

    /// @notice Allows a template, or forbids it with an expected loss of 0. Restricted.
    function setTemplateLimits(Template calldata template, TemplateLimits calldata limits) external;

    /// @notice Whether limits can be set now.
    function areLimitsOpen() external view returns (bool);

    /// @return maxAssets for each season
    /// @return boundAssets in `season`
    function underwriterLimitOf(
        address underwriter,
        uint256 season
    ) external view returns (uint256 maxAssets, uint256 boundAssets);

    function templateLimitsOf(bytes32 templateId) external view returns (TemplateLimits memory);

    /// @notice Returns what the covers of a group can pay in each quarter of a season, in millionths of a token, rounded up.
    function groupUnitsOf(uint256 season, uint256 group) external view returns (uint64[4] memory);
}
