// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";

import {AepId, FeedId} from "../evidence/IEvidenceRegistry.sol";
import {ICompensation, PotId} from "./ICompensation.sol";

/// @notice Identifies a committee before it is announced: keccak256 of its operators, post-quantum key hashes, quorum
/// and a number.
type CommitteeId is bytes32;

/// @notice Amounts in base units of the token.
struct BondSettings {
    IERC20 asset;
    uint256 bondAssets; // 0 turns bonds off: for test networks
    uint256 rewardAssets; // at most a tenth of a bond
    uint40 accuseSeconds;
}

/// @notice A report as operators sign it (IEvidenceRegistry).
struct SignedReport {
    FeedId feedId;
    AepId aepId;
    bytes32 receiptsRoot;
    bytes32 header; // the bits of its signers do not matter
    bytes signatures; // of some operators, 64 bytes each (EIP-2098)
}

/// @notice The leaf `claim/index` of a pack, and its path to the root.
struct IndexClaim {
    bytes content;
    bytes32 salt;
    uint256 index;
    uint256 size;
    bytes32[] proof;
}

/// @dev `Posted`: a bond for an operator of an announced committee, or of none yet.
enum BondState {
    None,
    Posted,
    Slashed,
    Returned
}

// solhint-disable-next-line gas-struct-packing
struct Bond {
    address payer; // 20 + 5 + 1 + 1 bytes
    uint40 freeAt; // 0 unless notice was given
    BondState state;
    uint8 seat; // from 1 in an announced committee, else 0
}

/// @dev One slot.
struct Committee {
    uint32 configVersion; // 0 until it is announced
    uint8 faulty; // how many of its operators may be
    uint8 leaving; // have given notice
    uint8 missing; // have no bond any more
    uint32 pot; // number of its latest pot
    uint40 potClosesAt;
    uint16 slashedBonds; // in that pot
}

/// @notice The record of an offence.
struct Offence {
    PotId potId; // 0 until somebody is accused of it
    uint32 punished; // bit i: the operator of seat i + 1 has paid for it
    bool isAnchored; // the false evidence was
    bool isCulpable; // by decision
}

/// @title Bonds of operators: money behind each signature
/// @notice Each operator of each committee has one bond of a fixed size. Anyone can post it. A committee can be announced
/// only with all its bonds; then it comes into force at its start time. A report names its committee, so it is never in
/// doubt which bonds stand behind it. There are no shares and there is no delegation.
///
/// Three offences cost the signers their bonds:
/// 1. Misstatement: a report says something else than the index claim in the pack that it names. If the report is anchored and
///    not final, it also becomes void.
/// 2. Equivocation: more than f operators of one committee signed the same two packs for one feed and sequence. Fewer
///    could not anchor both, and one who restored an old disk may have done it in good faith.
/// 3. Culpable signature: the evidence was ruled void, and a separate decision says that signing it was a fault.
/// Signatures prove the first two, without anybody's permission.
///
/// An offence costs each signer the bond, once. The accuser gets a fixed reward for each bond. The rest goes to those whom the
/// committee harmed (ICompensation). If more than f bonds are missing, the committee anchors nothing until they are posted again
/// or another committee takes over. Deadlines of covers wait for that long.
interface IOperatorBonds is ICompensation {
    event BondPosted(CommitteeId indexed committeeId, address indexed operator, address payer);
    event CommitteeBonded(CommitteeId indexed committeeId, uint32 indexed configVersion);
    event NoticeGiven(CommitteeId indexed committeeId, address indexed operator, uint40 freeAt);
    event BondReturned(CommitteeId indexed committeeId, address indexed operator, address payer);
    /// @param offence the pack's id; for an equivocation, keccak256 of feed and sequence
    event BondSlashed(
        CommitteeId indexed committeeId,
        address indexed operator,
        bytes32 indexed offence,
        address accuser
    );
    event OffenceProved(bytes32 indexed offence, PotId indexed potId, bool isAnchored);
    event DeclaredCulpable(AepId indexed aepId, bytes32 reasonHash);

    error Bonds_OutOfRange(uint256 rewardAssets, uint256 bondAssets);
    error Bonds_AlreadyPosted(CommitteeId committeeId, address operator);
    /// @notice No bond is posted for this operator, or it was slashed or returned.
    error Bonds_NotPosted(CommitteeId committeeId, address operator);
    error Bonds_AlreadyAnnounced(CommitteeId committeeId);
    error Bonds_NotAnnounced(CommitteeId committeeId);
    error Bonds_NotPayer(CommitteeId committeeId, address operator);
    error Bonds_NoticeAlreadyGiven(CommitteeId committeeId, address operator);
    /// @notice As many operators as the committee can do without have given notice.
    error Bonds_TooManyLeave(CommitteeId committeeId, uint256 most);
    error Bonds_NotFree(CommitteeId committeeId, address operator, uint256 freeAt);
    error Bonds_UnknownCommittee(uint32 configVersion);
    /// @notice The leaf is not an index claim, or not in the pack.
    error Bonds_WrongClaim(AepId aepId);
    /// @notice The report says what its pack says.
    error Bonds_NotMisstated(AepId aepId);
    /// @notice The two reports are not two packs for one feed, sequence and committee.
    error Bonds_NotContradicting();
    /// @notice An equivocation needs more than `faulty` signers of both reports, in the order of their addresses.
    error Bonds_TooFewSigners(uint256 signers, uint256 faulty);
    error Bonds_WrongSigner(address signer);
    error Bonds_NothingToSlash();
    error Bonds_NotVoid(AepId aepId);
    error Bonds_NotCulpable(AepId aepId);

    /// @notice Posts the bond of an operator, before the committee is announced or after the bond was lost or returned. The
    /// caller pays and gets it back.
    function post(CommitteeId committeeId, address operator) external;

    /// @notice Announces a committee whose bonds are all posted, as `IOracleCommittee.announceConfiguration` does.
    /// Restricted. If the size of a bond is 0, none are needed.
    function announce(
        address[] calldata operators,
        bytes32[] calldata pqKeyHashes,
        uint8 quorum,
        uint256 number,
        uint40 activeFrom
    ) external returns (uint32 configVersion);

    /// @notice Says that an operator leaves before its committee ends. Only who paid the bond can call. At most f
    /// operators of a committee can leave like this. The bond is free LIABILITY later.
    function giveNotice(CommitteeId committeeId, address operator) external;

    /// @notice Returns a bond to who paid it: before the announcement at the payer's call, afterwards once the committee
    /// has ended, or notice was given, and the liability is over. Anyone can call then.
    function withdraw(CommitteeId committeeId, address operator) external;

    /// @notice Takes the bonds of all who signed a report that its own pack contradicts.
    function accuseMisstatement(SignedReport calldata report, IndexClaim calldata claim) external;

    /// @notice Takes the bonds of all who signed both reports: the same operators in both, ascending.
    function accuseEquivocation(SignedReport calldata one, SignedReport calldata other) external;

    /// @notice Decides that signing void evidence was a fault. Restricted.
    function declareCulpable(AepId aepId, bytes32 reasonHash) external;

    /// @notice Takes the bonds of all who signed a report on evidence that was declared culpable.
    function accuseCulpable(SignedReport calldata report) external;

    /// @notice Closes the committee in force if more than f of its bonds are missing, and opens it otherwise. Anyone can call. Only
    /// needed if bonds were missing before it started.
    function updateCommittee(CommitteeId committeeId) external;

    function committeeIdOf(
        address[] calldata operators,
        bytes32[] calldata pqKeyHashes,
        uint8 quorum,
        uint256 number
    ) external pure returns (CommitteeId);

    function bondOf(CommitteeId committeeId, address operator) external view returns (Bond memory);

    function committee(CommitteeId committeeId) external view returns (Committee memory);

    /// @notice Returns the committee of a configuration, or 0 if it was announced without this contract.
    function committeeOf(uint32 configVersion) external view returns (CommitteeId);

    function offenceOf(bytes32 offence) external view returns (Offence memory);

    function bondAssets() external view returns (uint256);
    function rewardAssets() external view returns (uint256);
    /// @notice Seconds after a committee's end in which it can still be accused: challenge, dispute and its extension,
    /// and the time to accuse.
    function liabilitySeconds() external view returns (uint40);
}
