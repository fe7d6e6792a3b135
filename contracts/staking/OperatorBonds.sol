// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {AccessManaged} from "@openzeppelin/contracts/access/manager/AccessManaged.sol";
import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {ECDSA} from "@openzeppelin/contracts/utils/cryptography/ECDSA.sol";

import {AepId, AnchorState, FeedId, IEvidenceRegistry} from "../evidence/IEvidenceRegistry.sol";
import {MerkleProof9162} from "../evidence/MerkleProof9162.sol";
import {ICommonsInflow} from "../funding/commons/ICommonsInflow.sol";
import {Compensation} from "./Compensation.sol";
import {PotId} from "./ICompensation.sol";
import {ICoverLosses} from "./ICoverLosses.sol";
import {
    Bond,
    BondSettings,
    BondState,
    Committee,
    CommitteeId,
    IndexClaim,
    IOperatorBonds,
    Offence,
    SignedReport
} from "./IOperatorBonds.sol";

/// @title Bonds of operators
contract OperatorBonds is IOperatorBonds, Compensation, AccessManaged {
    using SafeERC20 for IERC20;

    uint40 private constant DISPUTE_SECONDS = 28 days; // with its extension
    uint256 private constant SIGNATURE_BYTES = 64;
    /// @dev `feedId 32 ‖ int64 value ‖ from 8 ‖ to 8 ‖ eql 1 ‖ flags 1`
    uint256 private constant CLAIM_BYTES = 58;
    uint256 private constant REPORTED_FLAGS = 3;

    IEvidenceRegistry public immutable registry;
    /// @inheritdoc IOperatorBonds
    uint256 public immutable bondAssets;
    /// @inheritdoc IOperatorBonds
    uint256 public immutable rewardAssets;
    /// @inheritdoc IOperatorBonds
    uint40 public immutable liabilitySeconds;

    /// @inheritdoc IOperatorBonds
    mapping(uint32 configVersion => CommitteeId) public committeeOf;

    mapping(CommitteeId => Committee) private _committees;
    mapping(CommitteeId => mapping(address operator => Bond)) private _bonds;
    mapping(bytes32 offence => Offence) private _offences;
    /// @dev Of pots that are not the latest of their committee.
    mapping(PotId => uint256) private _slashedBonds;
    mapping(PotId => uint40) private _closedAt;

    constructor(
        address authority,
        IEvidenceRegistry registry_,
        BondSettings memory s,
        ICommonsInflow commons_,
        ICoverLosses losses_
    ) AccessManaged(authority) Compensation(s.asset, commons_, losses_) {
        if (s.bondAssets == 0) s.rewardAssets = 0;
        if (s.rewardAssets > s.bondAssets / 10) revert Bonds_OutOfRange(s.rewardAssets, s.bondAssets);
        registry = registry_;
        (bondAssets, rewardAssets) = (s.bondAssets, s.rewardAssets);
        liabilitySeconds = registry_.challengeSeconds() + DISPUTE_SECONDS + s.accuseSeconds;
    }

    /// @inheritdoc IOperatorBonds
    function post(CommitteeId committeeId, address operator) external {
        Bond storage bond = _bonds[committeeId][operator];
        if (bond.state == BondState.Posted) revert Bonds_AlreadyPosted(committeeId, operator);
        Committee storage its = _committees[committeeId];
        bool isAgain = bond.seat != 0 && bond.state != BondState.None;
        if (!isAgain && its.configVersion != 0) revert Bonds_AlreadyAnnounced(committeeId);
        if (isAgain) {
            if (bond.freeAt != 0) --its.leaving;
            --its.missing;
            updateCommittee(committeeId);
        }
        (bond.payer, bond.freeAt, bond.state) = (msg.sender, 0, BondState.Posted);
        emit BondPosted(committeeId, operator, msg.sender);
        asset.safeTransferFrom(msg.sender, address(this), bondAssets);
    }

    /// @inheritdoc IOperatorBonds
    function announce(
        address[] calldata operators,
        bytes32[] calldata pqKeyHashes,
        uint8 quorum,
        uint256 number,
        uint40 activeFrom
    ) external restricted returns (uint32 configVersion) {
        CommitteeId committeeId = committeeIdOf(operators, pqKeyHashes, quorum, number);
        Committee storage its = _committees[committeeId];
        if (its.configVersion != 0) revert Bonds_AlreadyAnnounced(committeeId);
        // the registry refuses more than 31 operators
        for (uint256 i = 0; i < operators.length; ++i) {
            Bond storage bond = _bonds[committeeId][operators[i]];
            if (bond.state != BondState.Posted && bondAssets != 0) revert Bonds_NotPosted(committeeId, operators[i]);
            bond.seat = uint8(i + 1);
        }
        configVersion = registry.announceConfiguration(operators, pqKeyHashes, quorum, activeFrom);
        (its.configVersion, its.faulty) = (configVersion, uint8((operators.length - 1) / 3));
        committeeOf[configVersion] = committeeId;
        emit CommitteeBonded(committeeId, configVersion);
    }

    /// @inheritdoc IOperatorBonds
    function giveNotice(CommitteeId committeeId, address operator) external {
        Bond storage bond = _posted(committeeId, operator);
        if (bond.seat == 0) revert Bonds_NotAnnounced(committeeId);
        if (msg.sender != bond.payer) revert Bonds_NotPayer(committeeId, operator);
        if (bond.freeAt != 0) revert Bonds_NoticeAlreadyGiven(committeeId, operator);
        Committee storage its = _committees[committeeId];
        if (its.leaving == its.faulty) revert Bonds_TooManyLeave(committeeId, its.faulty);
        ++its.leaving;
        bond.freeAt = uint40(block.timestamp) + liabilitySeconds;
        emit NoticeGiven(committeeId, operator, bond.freeAt);
    }

    /// @inheritdoc IOperatorBonds
    function withdraw(CommitteeId committeeId, address operator) external {
        Bond storage bond = _posted(committeeId, operator);
        bond.state = BondState.Returned;
        emit BondReturned(committeeId, operator, bond.payer);
        if (bond.seat != 0) {
            uint256 freeAt = _freeAt(committeeId, bond.freeAt);
            if (block.timestamp < freeAt) revert Bonds_NotFree(committeeId, operator, freeAt);
            ++_committees[committeeId].missing;
            updateCommittee(committeeId);
        } else if (msg.sender != bond.payer) {
            revert Bonds_NotPayer(committeeId, operator);
        }
        asset.safeTransfer(bond.payer, bondAssets);
    }

    /// @inheritdoc IOperatorBonds
    function accuseMisstatement(SignedReport calldata report, IndexClaim calldata claim) external {
        bytes calldata content = claim.content;
        bytes32 root = AepId.unwrap(report.aepId);
        bytes32 leaf = MerkleProof9162.leafHash(claim.salt, content);
        if (content.length != CLAIM_BYTES || !MerkleProof9162.verify(root, leaf, claim.index, claim.size, claim.proof))
            revert Bonds_WrongClaim(report.aepId);
        if (_states(report, content)) revert Bonds_NotMisstated(report.aepId);
        address[] memory signers = _signersOf(report);
        if (signers.length == 0) revert Bonds_NothingToSlash();
        bool isAnchored = registry.voidMisstated(report.feedId, report.aepId, report.header);
        _slashAll(report, signers, root, isAnchored);
    }

    /// @inheritdoc IOperatorBonds
    function accuseEquivocation(SignedReport calldata one, SignedReport calldata other) external {
        (uint256 head, uint256 otherHead) = (uint256(one.header), uint256(other.header));
        if (
            FeedId.unwrap(one.feedId) != FeedId.unwrap(other.feedId) ||
            AepId.unwrap(one.aepId) == AepId.unwrap(other.aepId) ||
            uint32(head >> 80) != uint32(otherHead >> 80) ||
            uint32(head >> 32) != uint32(otherHead >> 32)
        ) revert Bonds_NotContradicting();
        address[] memory signers = _signersOf(one);
        address[] memory others = _signersOf(other);
        uint256 faulty = _committees[_committeeOf(one)].faulty;
        if (signers.length <= faulty || signers.length != others.length) {
            revert Bonds_TooFewSigners(signers.length, faulty);
        }
        for (uint256 i = 0; i < signers.length; ++i) {
            if (signers[i] != others[i] || (i != 0 && signers[i] <= signers[i - 1]))
                revert Bonds_WrongSigner(signers[i]);
        }
        _slashAll(one, signers, keccak256(abi.encode(one.feedId, uint32(head >> 80))), false);
    }

    /// @inheritdoc IOperatorBonds
    function declareCulpable(AepId aepId, bytes32 reasonHash) external restricted {
        if (registry.stateOf(aepId) != AnchorState.Void) revert Bonds_NotVoid(aepId);
        _offences[AepId.unwrap(aepId)].isCulpable = true;
        emit DeclaredCulpable(aepId, reasonHash);
    }

    /// @inheritdoc IOperatorBonds
    function accuseCulpable(SignedReport calldata report) external {
        bytes32 offence = AepId.unwrap(report.aepId);
        if (!_offences[offence].isCulpable) revert Bonds_NotCulpable(report.aepId);
        _slashAll(report, _signersOf(report), offence, true);
    }

    /// @inheritdoc IOperatorBonds
    function updateCommittee(CommitteeId committeeId) public {
        Committee storage its = _committees[committeeId];
        registry.setClosed(its.configVersion, its.missing > its.faulty);
    }

    /// @inheritdoc IOperatorBonds
    function bondOf(CommitteeId committeeId, address operator) external view returns (Bond memory) {
        return _bonds[committeeId][operator];
    }

    /// @inheritdoc IOperatorBonds
    function committeeIdOf(
        address[] calldata operators,
        bytes32[] calldata pqKeyHashes,
        uint8 quorum,
        uint256 number
    ) public pure returns (CommitteeId) {
        return CommitteeId.wrap(keccak256(abi.encode(operators, pqKeyHashes, quorum, number)));
    }

    /// @inheritdoc IOperatorBonds
    function committee(CommitteeId committeeId) external view returns (Committee memory) {
        return _committees[committeeId];
    }

    /// @inheritdoc IOperatorBonds
    function offenceOf(bytes32 offence) external view returns (Offence memory) {
        return _offences[offence];
    }

    /// @dev INV-ST-2: whoever signed and is an operator of the report's committee pays, once for each offence. Who has no bond any more does not
    /// keep the others from paying.
    function _slashAll(
        SignedReport calldata report,
        address[] memory signers,
        bytes32 offenceId,
        bool isAnchored
    ) private {
        CommitteeId committeeId = _committeeOf(report);
        Committee memory its = _committees[committeeId];
        Offence memory offence = _offences[offenceId];
        uint256 slashed;
        for (uint256 i = 0; i < signers.length; ++i) {
            address operator = signers[i];
            Bond storage bond = _bonds[committeeId][operator];
            if (bond.seat == 0) revert Bonds_WrongSigner(operator);
            uint32 bit = uint32(1 << (bond.seat - 1));
            if (bond.state != BondState.Posted || offence.punished & bit != 0) continue;
            offence.punished |= bit;
            bond.state = BondState.Slashed;
            ++slashed;
            emit BondSlashed(committeeId, operator, offenceId, msg.sender);
        }
        if (slashed != 0) _addToPot(its, slashed);
        PotId potId = _latestPot(its);
        // also without a bond left: those harmed can share what this committee lost for something else
        bool isNews = PotId.unwrap(offence.potId) != PotId.unwrap(potId) || (isAnchored && !offence.isAnchored);
        if (slashed == 0 && !isNews) revert Bonds_NothingToSlash();
        (offence.potId, offence.isAnchored) = (potId, offence.isAnchored || isAnchored);
        (_offences[offenceId], _committees[committeeId]) = (offence, its);
        if (isNews) emit OffenceProved(offenceId, potId, isAnchored);
        if (slashed == 0) return;
        if (its.missing > its.faulty) updateCommittee(committeeId);
        asset.safeTransfer(msg.sender, slashed * rewardAssets);
    }

    /// @dev Once a pot is closed, the next bond begins another one.
    function _addToPot(Committee memory its, uint256 slashed) private {
        if (its.slashedBonds == 0 || block.timestamp >= its.potClosesAt) {
            if (its.slashedBonds != 0) {
                PotId closed = _latestPot(its);
                (_slashedBonds[closed], _closedAt[closed]) = (its.slashedBonds, its.potClosesAt);
            }
            (its.pot, its.slashedBonds) = (its.pot + 1, 0);
            its.potClosesAt = uint40(block.timestamp) + liabilitySeconds;
        }
        its.slashedBonds += uint16(slashed);
        its.missing += uint8(slashed);
    }

    function _latestPot(Committee memory its) private pure returns (PotId) {
        return PotId.wrap((uint64(its.configVersion) << 32) | its.pot);
    }

    function _slashed(PotId potId) internal view override returns (uint256 assets, uint256 closesAt) {
        Committee memory its = _committees[committeeOf[uint32(PotId.unwrap(potId) >> 32)]];
        bool isLatest = PotId.unwrap(potId) == PotId.unwrap(_latestPot(its));
        uint256 bonds = isLatest ? its.slashedBonds : _slashedBonds[potId];
        return (bonds * (bondAssets - rewardAssets), isLatest ? its.potClosesAt : _closedAt[potId]);
    }

    function _potOf(AepId aepId) internal view override returns (PotId) {
        Offence memory offence = _offences[AepId.unwrap(aepId)];
        return offence.isAnchored ? offence.potId : PotId.wrap(0);
    }

    function _posted(CommitteeId committeeId, address operator) private view returns (Bond storage bond) {
        bond = _bonds[committeeId][operator];
        if (bond.state != BondState.Posted) revert Bonds_NotPosted(committeeId, operator);
    }

    /// @dev INV-ST-3: after the end of the committee, or after notice, whichever comes first.
    function _freeAt(CommitteeId committeeId, uint256 noticeEndsAt) private view returns (uint256 freeAt) {
        (, , , uint40 activeUntil) = registry.configuration(_committees[committeeId].configVersion);
        freeAt = uint256(activeUntil) + liabilitySeconds;
        if (noticeEndsAt != 0 && noticeEndsAt < freeAt) freeAt = noticeEndsAt;
    }

    function _committeeOf(SignedReport calldata report) private view returns (CommitteeId committeeId) {
        uint32 configVersion = uint32(uint256(report.header) >> 32);
        committeeId = committeeOf[configVersion];
        if (CommitteeId.unwrap(committeeId) == 0) revert Bonds_UnknownCommittee(configVersion);
    }

    /// @dev The registry's digest has its chain and its address in it, so what was signed for another one recovers to a stranger.
    function _signersOf(SignedReport calldata report) private view returns (address[] memory signers) {
        bytes32 digest = registry.reportDigest(report.feedId, report.aepId, report.receiptsRoot, report.header);
        bytes calldata signatures = report.signatures;
        signers = new address[](signatures.length / SIGNATURE_BYTES);
        for (uint256 i = 0; i < signers.length; ++i) {
            bytes calldata one = signatures[i * SIGNATURE_BYTES:(i + 1) * SIGNATURE_BYTES];
            signers[i] = ECDSA.recover(digest, bytes32(one[:32]), bytes32(one[32:]));
        }
    }

    /// @dev Whether the report says what the claim says: feed, value, window, level and flags.
    function _states(SignedReport calldata report, bytes calldata content) private pure returns (bool) {
        uint256 head = uint256(report.header);
        return
            bytes32(content[:32]) == FeedId.unwrap(report.feedId) &&
            uint64(bytes8(content[32:40])) == uint64(head >> 192) &&
            uint64(bytes8(content[40:48])) == uint40(head >> 152) &&
            uint64(bytes8(content[48:56])) == uint40(head >> 112) &&
            uint8(content[56]) == uint8(head >> 72) &&
            uint8(content[57]) & REPORTED_FLAGS == uint8(head >> 64) & REPORTED_FLAGS;
    }
}
