// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {AccessManaged} from "@openzeppelin/contracts/access/manager/AccessManaged.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";

import {IRiskPool} from "../IRiskPool.sol";
import {Terms} from "../ITermsStore.sol";
import {SeasonSettings} from "./ISeasonPool.sol";
import {IUnderwriterLimits, Template, TemplateLimits} from "./IUnderwriterLimits.sol";
import {SeasonCalendar} from "./SeasonCalendar.sol";

/// @title Limits on the covers that a pool's underwriters may bind
abstract contract UnderwriterLimits is AccessManaged, SeasonCalendar {
    using Math for uint256;

    struct Underwriter {
        // one slot: 12 + 12 + 4 + 1 bytes; `_countForUnderwriter` writes it whole, in this order
        uint96 maxAssets; // in a season
        uint96 boundAssets; // in `season`
        uint32 season;
        bool enabled;
    }

    uint256 internal constant QUARTERS = 4;
    uint256 internal constant MILLIONTHS = 6; // decimals of the units that groups are counted in

    uint32 internal immutable _minPremiumBps;
    uint256 private immutable _unitAssets;

    mapping(address account => Underwriter) private _underwriters;
    mapping(bytes32 templateId => TemplateLimits) private _templates;
    // what covers can pay in each quarter of the season, 64 bits each, the first one lowest
    mapping(uint256 season => mapping(uint256 group => uint256 quarters)) private _groups;

    constructor(SeasonSettings memory s, uint8 assetDecimals) {
        _minPremiumBps = s.minPremiumBps;
        _unitAssets = assetDecimals > MILLIONTHS ? 10 ** (assetDecimals - MILLIONTHS) : 1;
    }

    /// @inheritdoc IRiskPool
    function setUnderwriter(address account, bool enabled) external restricted {
        _setUnderwriter(account, enabled);
    }

    /// @inheritdoc IRiskPool
    function removeUnderwriter(address account) external restricted {
        _setUnderwriter(account, false);
    }

    /// @inheritdoc IUnderwriterLimits
    function setUnderwriterLimit(address underwriter, uint96 maxAssets) external restricted {
        _requireLimitsOpen();
        _underwriters[underwriter].maxAssets = maxAssets;
        emit UnderwriterLimitSet(underwriter, maxAssets);
    }

    /// @inheritdoc IUnderwriterLimits
    function setTemplateLimits(Template calldata template, TemplateLimits calldata limits) external restricted {
        _requireLimitsOpen();
        uint256 most = type(uint64).max * _unitAssets;
        if (limits.maxGroupAssets > most) revert Limits_GroupTooLarge(limits.maxGroupAssets, most);
        bytes32 templateId = keccak256(abi.encode(template));
        _templates[templateId] = limits;
        emit TemplateLimitsSet(templateId, template, limits);
    }

    /// @inheritdoc IRiskPool
    function isUnderwriter(address account) external view returns (bool) {
        return _underwriters[account].enabled;
    }

    /// @inheritdoc IUnderwriterLimits
    /// @dev Neither while covers can be bound, nor when depositors could no longer leave because of a change.
    function areLimitsOpen() public view returns (bool) {
        uint256 season_ = _season();
        return block.timestamp + _choiceSeconds <= startsAt(season_) || block.timestamp >= endsAt(season_);
    }

    /// @inheritdoc IUnderwriterLimits
    function underwriterLimitOf(
        address underwriter,
        uint256 season_
    ) external view returns (uint256 maxAssets, uint256 boundAssets) {
        Underwriter memory u = _underwriters[underwriter];
        return (u.maxAssets, u.season == season_ ? u.boundAssets : 0);
    }

    /// @inheritdoc IUnderwriterLimits
    function templateLimitsOf(bytes32 templateId) external view returns (TemplateLimits memory) {
        return _templates[templateId];
    }

    /// @inheritdoc IUnderwriterLimits
    function groupUnitsOf(uint256 season_, uint256 group) external view returns (uint64[QUARTERS] memory units) {
        uint256 quarters = _groups[season_][group];
        for (uint256 i = 0; i < QUARTERS; ++i) units[i] = uint64(quarters >> (64 * i));
    }

    /// @dev Counts a new cover, or reverts with the limit it breaks.
    function _countCover(
        uint256 season_,
        address underwriter,
        Terms memory terms,
        uint256 premiumAssets,
        uint256 mostAssets
    ) internal {
        _countForUnderwriter(season_, underwriter, mostAssets);
        // as abi.encode(template), without a copy of it
        bytes32 templateId = keccak256(
            abi.encode(terms.feedId, terms.formulaId, terms.minEql, terms.evidence, terms.readings)
        );
        TemplateLimits memory limits = _templates[templateId];
        if (limits.expectedLossWad == 0) revert Limits_TemplateNotAllowed(templateId);
        if (terms.to - terms.from > limits.maxWindowSeconds) {
            revert Limits_WindowTooLong(terms.to - terms.from, limits.maxWindowSeconds);
        }
        if (terms.waitingSeconds < limits.minWaitingSeconds) {
            revert Limits_WaitingTooShort(terms.waitingSeconds, limits.minWaitingSeconds);
        }
        // 96 + 64 + 32 bits
        uint256 minPremium = (mostAssets * limits.expectedLossWad * _minPremiumBps).ceilDiv(1e18 * 1e4);
        if (premiumAssets < minPremium) revert Limits_PremiumTooSmall(premiumAssets, minPremium);
        _countForGroup(season_, limits, terms, mostAssets);
    }

    function _countForUnderwriter(uint256 season_, address underwriter, uint256 mostAssets) private {
        Underwriter storage u = _underwriters[underwriter];
        uint256 word;
        // the slot read and written whole: field by field it costs 1,000 gas more
        assembly ("memory-safe") {
            word := sload(u.slot)
        }
        if (word >> 224 == 0) revert Pools_NotUnderwriter(underwriter);
        uint256 maxAssets = uint96(word);
        uint256 bound = mostAssets;
        if (uint32(word >> 192) == season_) bound += uint96(word >> 96);
        if (bound > maxAssets) revert Limits_CoverInAll(underwriter, bound, maxAssets);
        // enabled, season, bound (at most the limit), limit
        word = (1 << 224) | (season_ << 192) | (bound << 96) | maxAssets;
        assembly ("memory-safe") {
            sstore(u.slot, word)
        }
    }

    function _countForGroup(
        uint256 season_,
        TemplateLimits memory limits,
        Terms memory terms,
        uint256 mostAssets
    ) private {
        uint256 units = mostAssets.ceilDiv(_unitAssets);
        uint256 quarters = _groups[season_][limits.group];
        // the window lies in the season; units and limits are far below 2^128, and no quarter exceeds its limit
        unchecked {
            uint256 start = startsAt(season_);
            uint256 last = ((terms.to - 1 - start) * QUARTERS) / _coverSeconds;
            for (uint256 i = ((terms.from - start) * QUARTERS) / _coverSeconds; i <= last; ++i) {
                uint256 assets = (uint64(quarters >> (64 * i)) + units) * _unitAssets;
                if (assets > limits.maxGroupAssets)
                    revert Limits_GroupFull(limits.group, assets, limits.maxGroupAssets);
                quarters += units << (64 * i);
            }
        }
        _groups[season_][limits.group] = quarters;
    }

    function _requireLimitsOpen() private view {
        if (!areLimitsOpen()) revert Limits_Fixed(_season());
    }

    function _season() internal view virtual returns (uint256);

    function _setUnderwriter(address account, bool enabled) private {
        _underwriters[account].enabled = enabled;
        emit UnderwriterSet(account, enabled);
    }
}
