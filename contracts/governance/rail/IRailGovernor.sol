// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

import {AepId} from "../../evidence/IEvidenceRegistry.sol";
import {IEffectsGuard} from "./IEffectsGuard.sol";
import {IEvidenceGuard} from "./IEvidenceGuard.sol";
import {IRailBook} from "./IRailBook.sol";

/// @notice How a rail votes. Times in seconds, fractions in percent of the votes that exist at the snapshot.
struct VotingTerms {
    uint48 votingDelay; // 1 hour…30 days
    uint32 votingPeriod; // 1 day…60 days
    uint48 lateQuorumExtension; // at most the period
    uint8 quorumPercent; // 1…100
    uint8 superQuorumPercent; // quorumPercent…100: with as many votes for it a proposal succeeds at once
    uint256 proposalThreshold; // votes; the quorum counts in its place where that is lower
    address guardian; // may cancel any proposal; a proposer may cancel its own only before the vote begins
}

/// @title Governor of a rail: what it adds to IGovernor
/// @notice Based on OpenZeppelin's Governor 5.7 with settings, timelock, late and super quorum, guardian, keyed nonces
/// and fractional votes. An account has the votes of the vote token (ERC-5805), by default the membership. Members also
/// have the votes that their credentials gave them at the snapshot. These count for the result, but never for a quorum
/// or super quorum. A proposal cites evidence in its first call (IEvidenceGuard) and declares its effects in its last
/// (IEffectsGuard). Once the super quorum has passed a proposal, a vote with a part against is refused. Other votes are
/// taken until it is queued, or until its deadline.
/// @dev INV-RAIL-2: nothing is queued or executed while a cited pack is disputed, or ever after it is void; then anyone
/// can `cancel`. Nothing is executed before all cited packs are final or upheld. A proposal that succeeded expires if
/// nobody queues it within 60 days after its voting period, and a queued one 60 days after it could first be executed. A
/// pack that was anchored when it was cited can be challenged for at most 30 days and disputed for 14, so no dispute can
/// make a proposal expire. `COUNTING_MODE` has two keys beside the usual ones: `superquorum=for`, what counts towards the
/// super quorum, and `competence=support`, votes from credentials count for the result and for neither quorum. The
/// governor's timelock cannot be replaced, and the governor cannot `relay` calls to it.
interface IRailGovernor {
    /// @notice Emitted right after ProposalCreated.
    event ProposalCites(uint256 indexed proposalId, AepId[] aepIds);
    event ProposalDeclaresEffects(uint256 indexed proposalId, bytes32 effectsHash);

    event BallotWithdrawn(address indexed voter, uint256 nonce);

    error Rails_CitationNotFirst(uint256 index);
    error Rails_EffectsNotLast(uint256 index);
    error Rails_NotRelayable(address target);
    error Rails_TimelockIsFixed();
    error Rails_TimeOutOfRange(uint256 timeSeconds, uint256 least, uint256 most);
    error Rails_NoQuorum();
    /// @dev The guardian can object instead (IGuardianObjection).
    error Rails_OwnReplacement(address guardian);

    /// @notice Initialises the clone. The factory calls this in the transaction that creates it.
    function initialize(address votes, address timelock, VotingTerms calldata terms) external;

    /// @notice Invalidates a ballot that the caller signed and nobody has submitted yet, by using up its nonce.
    /// @param nonce nonce of the ballot: its key (the last 24 bytes of the proposal's id), followed by a 64-bit count
    function withdrawBallot(uint256 nonce) external;

    function membership() external view returns (address);

    function treasury() external view returns (address);

    function book() external view returns (IRailBook);

    function evidenceGuard() external view returns (IEvidenceGuard);

    function effectsGuard() external view returns (IEffectsGuard);

    /// @notice Returns how many of an account's votes at a past time came from its credentials.
    function competenceVotes(address account, uint256 timestamp) external view returns (uint256);

    /// @notice Returns how many of the votes cast on a proposal came from credentials. These count for no quorum.
    function competenceCast(uint256 proposalId) external view returns (uint256 forVotes, uint256 forAndAbstainVotes);
}
