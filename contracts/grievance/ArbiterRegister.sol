// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {AccessManaged} from "@openzeppelin/contracts/access/manager/AccessManaged.sol";
import {IAccessManager} from "@openzeppelin/contracts/access/manager/IAccessManager.sol";
import {IERC20Metadata} from "@openzeppelin/contracts/token/ERC20/extensions/IERC20Metadata.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {Checkpoints} from "@openzeppelin/contracts/utils/structs/Checkpoints.sol";

import {FieldId, ICompetence} from "../governance/rail/ICompetence.sol";
import {AccountId, Accounts} from "./Accounts.sol";
import {GrievanceTermsLib} from "./GrievanceTerms.sol";
import {Arbiter, IArbiterRegister} from "./IArbiterRegister.sol";
import {IGrievanceLedger} from "./IGrievanceLedger.sol";
import {Topics} from "./Topics.sol";

/// @title Who can be drawn to decide cases
contract ArbiterRegister is IArbiterRegister, AccessManaged {
    using Checkpoints for Checkpoints.Trace208;

    uint256 internal constant LISTING_SECONDS = 7 days;
    uint256 internal constant ABSENCE_SECONDS = 30 days;
    uint256 internal constant RELEASE_SECONDS = GrievanceTermsLib.MOST_CASE_SECONDS + 7 days;
    uint256 internal constant MOST_BOND_UNITS = 100_000;
    uint256 private constant DECLARED = 1;

    /// @inheritdoc IArbiterRegister
    // The interface names it, as a function.
    // solhint-disable-next-line const-name-snakecase
    FieldId public constant field = FieldId.wrap(keccak256("arbitration"));

    /// @inheritdoc IArbiterRegister
    IGrievanceLedger public immutable ledger;
    /// @inheritdoc IArbiterRegister
    ICompetence public immutable competence;
    uint256 private immutable UNIT;

    /// @inheritdoc IArbiterRegister
    uint96 public bondAssets;
    mapping(address arbiter => Arbiter) private _arbiters;
    /// @dev Places of the list are numbered from 0 without a gap; each remembers who was on it when.
    mapping(uint256 index => Checkpoints.Trace208) private _places;
    Checkpoints.Trace208 private _count;
    mapping(address arbiter => mapping(bytes32 topic => Checkpoints.Trace208)) private _conflicts;
    /// @dev The missed deadlines that cost a penalty. They are at least ABSENCE_SECONDS apart, so a period of that length has at most one.
    mapping(address arbiter => mapping(uint256 period => uint256 missedAt)) private _penalised;

    constructor(
        address authority,
        IGrievanceLedger ledger_,
        ICompetence competence_,
        uint96 bondAssets_
    ) AccessManaged(authority) {
        (ledger, competence) = (ledger_, competence_);
        UNIT = 10 ** IERC20Metadata(address(ledger_.asset())).decimals();
        _setBond(bondAssets_);
    }

    /// @inheritdoc IArbiterRegister
    function setBond(uint96 bondAssets_) external restricted {
        _setBond(bondAssets_);
    }

    /// @inheritdoc IArbiterRegister
    /// @dev INV-GRV-22
    function join() external {
        address arbiter = _msgSender();
        if (_arbiters[arbiter].joinedAt != 0 && _arbiters[arbiter].leftAt == 0) revert Arbiters_Joined(arbiter);
        if (competence.levelAt(arbiter, field, block.timestamp - 1) == 0) revert Arbiters_NotQualified(arbiter);
        AccountId bond = Accounts.arbiterBond(arbiter);
        uint256 held = ledger.balanceOf(bond);
        uint96 assets = uint96(Math.max(bondAssets, held)); // what is held is the rest of an earlier bond, so it fits
        _arbiters[arbiter] = Arbiter(uint40(block.timestamp), 0, 0, assets);
        emit ArbiterJoined(arbiter, assets, uint40(block.timestamp + LISTING_SECONDS));
        if (held < assets) ledger.collect(bond, arbiter, assets - held);
    }

    /// @inheritdoc IArbiterRegister
    /// @dev INV-GRV-22
    function topUp() external returns (uint256 assets) {
        address arbiter = _msgSender();
        Arbiter storage record = _joined(arbiter);
        if (record.leftAt != 0) revert Arbiters_Left(arbiter);
        AccountId bond = Accounts.arbiterBond(arbiter);
        assets = Math.saturatingSub(record.bondAssets, ledger.balanceOf(bond));
        if (assets == 0) revert Arbiters_BondIsFull(arbiter);
        emit ArbiterToppedUp(arbiter, assets, record.bondAssets);
        ledger.collect(bond, arbiter, assets);
    }

    /// @inheritdoc IArbiterRegister
    function list(address arbiter) external {
        Arbiter storage record = _joined(arbiter);
        if (record.leftAt != 0) revert Arbiters_Left(arbiter);
        if (record.place != 0) revert Arbiters_Listed(arbiter);
        uint256 listableAt = record.joinedAt + LISTING_SECONDS;
        if (block.timestamp < listableAt) revert Arbiters_TooEarly(arbiter, listableAt);
        uint256 count = _count.latest();
        record.place = uint32(count + 1);
        _places[count].push(uint48(block.timestamp), uint160(arbiter));
        _count.push(uint48(block.timestamp), uint208(count + 1));
        emit ArbiterListed(arbiter);
    }

    /// @inheritdoc IArbiterRegister
    function resign() external {
        address arbiter = _msgSender();
        Arbiter storage record = _joined(arbiter);
        if (record.leftAt != 0) revert Arbiters_Left(arbiter);
        _leave(arbiter, record, false);
    }

    /// @inheritdoc IArbiterRegister
    function release(address arbiter) external returns (uint256 assets) {
        Arbiter storage record = _joined(arbiter);
        if (record.leftAt == 0) revert Arbiters_NotLeft(arbiter);
        uint256 releasableAt = record.leftAt + RELEASE_SECONDS;
        if (block.timestamp < releasableAt) revert Arbiters_TooEarly(arbiter, releasableAt);
        delete _arbiters[arbiter];
        assets = ledger.move(Accounts.arbiterBond(arbiter), Accounts.person(arbiter), type(uint256).max);
        emit ArbiterReleased(arbiter, assets);
    }

    /// @inheritdoc IArbiterRegister
    function declareConflict(bytes32 topic, bool declared) external {
        _joined(_msgSender());
        _conflicts[_msgSender()][topic].push(uint48(block.timestamp), declared ? uint208(DECLARED) : 0);
        emit ConflictDeclared(_msgSender(), topic, declared);
    }

    /// @inheritdoc IArbiterRegister
    function penalise(address arbiter, uint256 most, bytes32 account) external restricted returns (uint256 taken) {
        return _penalise(arbiter, most, account);
    }

    /// @inheritdoc IArbiterRegister
    /// @dev INV-GRV-9. As `restricted`, but the right to call `penalise` is enough: with the roles of an earlier release,
    /// no case with an absent arbiter would close.
    function penaliseAbsence(
        address arbiter,
        uint40 missedAt,
        uint256 maxAssets,
        bytes32 account
    ) external returns (uint256 taken) {
        (bool mayCall, ) = IAccessManager(authority()).canCall(_msgSender(), address(this), this.penalise.selector);
        if (!mayCall) _checkCanCall(_msgSender(), _msgData());
        if (_isPenalised(arbiter, missedAt)) return 0;
        _penalised[arbiter][missedAt / ABSENCE_SECONDS] = missedAt;
        return _penalise(arbiter, maxAssets, account);
    }

    /// @inheritdoc IArbiterRegister
    function isFreeAt(
        address arbiter,
        uint8 leastLevel,
        bytes32[] calldata topics,
        uint256 timestamp
    ) external view returns (bool) {
        _requirePast(timestamp);
        if (competence.levelAt(arbiter, field, timestamp) < leastLevel) return false;
        mapping(bytes32 => Checkpoints.Trace208) storage conflicts = _conflicts[arbiter];
        for (uint256 i = 0; i < topics.length; ++i) {
            if (conflicts[topics[i]].upperLookupRecent(uint48(timestamp)) == DECLARED) return false;
        }
        return true;
    }

    /// @inheritdoc IArbiterRegister
    function countAt(uint256 timestamp) external view returns (uint256) {
        _requirePast(timestamp);
        return _count.upperLookupRecent(uint48(timestamp));
    }

    /// @inheritdoc IArbiterRegister
    function arbiterAt(uint256 index, uint256 timestamp) external view returns (address) {
        _requirePast(timestamp);
        return address(uint160(_places[index].upperLookupRecent(uint48(timestamp))));
    }

    /// @inheritdoc IArbiterRegister
    function arbiterOf(address arbiter) external view returns (Arbiter memory) {
        return _arbiters[arbiter];
    }

    /// @inheritdoc IArbiterRegister
    function absenceSeconds() external pure returns (uint256) {
        return ABSENCE_SECONDS;
    }

    /// @inheritdoc IArbiterRegister
    function accountTopic(address account) external pure returns (bytes32) {
        return Topics.account(account);
    }

    /// @inheritdoc IArbiterRegister
    function railTopic(uint256 railId) external pure returns (bytes32) {
        return Topics.rail(railId);
    }

    function _setBond(uint96 bondAssets_) private {
        uint256 most = MOST_BOND_UNITS * UNIT;
        if (bondAssets_ == 0 || bondAssets_ > most) revert Arbiters_BondOutOfRange(bondAssets_, 1, most);
        bondAssets = bondAssets_;
        emit BondSet(bondAssets_);
    }

    function _penalise(address arbiter, uint256 maxAssets, bytes32 account) private returns (uint256 taken) {
        Arbiter storage record = _arbiters[arbiter];
        AccountId bond = Accounts.arbiterBond(arbiter);
        taken = ledger.move(bond, AccountId.wrap(account), maxAssets);
        uint256 left = ledger.balanceOf(bond);
        emit ArbiterPenalised(arbiter, taken, left);
        if (record.joinedAt != 0 && record.leftAt == 0 && left * 2 < record.bondAssets) _leave(arbiter, record, true);
    }

    /// @dev The last of the list takes the place that becomes free. What the list was before stays on record.
    function _leave(address arbiter, Arbiter storage record, bool dropped) private {
        record.leftAt = uint40(block.timestamp);
        uint256 place = record.place;
        if (place != 0) {
            record.place = 0;
            uint256 count = _count.latest();
            if (place != count) {
                address last = address(uint160(_places[count - 1].latest()));
                _places[place - 1].push(uint48(block.timestamp), uint160(last));
                _arbiters[last].place = uint32(place);
            }
            _count.push(uint48(block.timestamp), uint208(count - 1));
        }
        emit ArbiterLeft(arbiter, uint40(block.timestamp + RELEASE_SECONDS), dropped);
    }

    /// @dev A deadline that is less than ABSENCE_SECONDS away lies in the same period, or in one next to it.
    function _isPenalised(address arbiter, uint256 missedAt) private view returns (bool) {
        uint256 own = missedAt / ABSENCE_SECONDS;
        for (uint256 period = Math.saturatingSub(own, 1); period <= own + 1; ++period) {
            uint256 other = _penalised[arbiter][period];
            if (other != 0 && other < missedAt + ABSENCE_SECONDS && missedAt < other + ABSENCE_SECONDS) return true;
        }
        return false;
    }

    function _joined(address arbiter) private view returns (Arbiter storage record) {
        record = _arbiters[arbiter];
        if (record.joinedAt == 0) revert Arbiters_NotJoined(arbiter);
    }

    function _requirePast(uint256 timestamp) private view {
        if (timestamp >= block.timestamp) revert Arbiters_NotPast(timestamp, block.timestamp);
    }
}
