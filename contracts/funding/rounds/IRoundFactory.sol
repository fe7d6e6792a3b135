// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

import {ICommonsInflow} from "../commons/ICommonsInflow.sol";
import {IPostedRounds} from "../posted/IPostedRound.sol";
import {RoundTerms} from "./IQuadraticRound.sol";
import {MatchVariant} from "./MatchFormula.sol";

/// @title Opens rounds, and holds the powers over them
/// @dev Each round is a clone with its terms in its code, which never change. The restricted functions over rounds are
/// here and not in the rounds, so that one entry in the AccessManager covers every round.
interface IRoundFactory is IPostedRounds {
    event RoundOpened(
        address indexed round,
        address indexed reviewer,
        address indexed asset,
        MatchVariant variant,
        address gate,
        address results,
        string metadataURI
    );

    /// @notice Emitted after `RoundOpened`, with the rest of the terms.
    event RoundTermsSet(
        address indexed round,
        uint16 capBps,
        uint40 applyUntil,
        uint40 contributeFrom,
        uint40 contributeUntil,
        uint40 reviewUntil,
        uint40 payoutUntil,
        uint128 postedParameter,
        uint16[] milestoneBps
    );
    /// @notice Emitted after that for each token besides the asset.
    event RoundTokenSet(address indexed round, uint8 token, address erc20, uint128 unitsWad);

    /// @notice Emitted after the others for a round that a rail opened.
    event RailRoundOpened(address indexed round, address indexed treasury);

    /// @notice Emitted after `RoundTermsSet` if the round's forfeits go back to its funders.
    event ForfeitsGoToFunders(address indexed round);
    event ProgressReported(address indexed round, uint32 indexed projectId, bytes32 reportHash, string uri);

    /// @notice The round has a project, or can still accept one.
    error Rounds_CanStart(address round);
    error Rounds_NotARail(address caller);
    error Rounds_Unknown(address round);
    error Rounds_NoReviewer();
    /// @notice An asset, token, gate or result contract has no code.
    error Rounds_NoCode(address account);
    error Rounds_TimesOutOfOrder(uint256 earlier, uint256 later);
    error Rounds_TooLong(uint256 until, uint256 most);
    error Rounds_CapOutOfRange(uint256 bps);
    /// @notice New rounds can be `Linear`, `CapitalConstrained` or `Pairwise`.
    error Rounds_VariantNotOffered(MatchVariant variant);
    /// @notice Only factories of the first release have this error and the next.
    error Rounds_NoCapInClrFund(uint256 bps);
    error Rounds_OneTokenInClrFund(uint256 others);
    error Rounds_TooManyTokens(uint256 others, uint256 most);
    error Rounds_TokenTwice(address token);
    error Rounds_NoRate(address token);
    error Rounds_MilestonesOutOfRange(uint256 milestones, uint256 most);
    error Rounds_EmptyMilestone(uint256 index);
    error Rounds_MilestonesNotWhole(uint256 bps);
    error Rounds_ParameterOutOfRange(uint256 parameter, uint256 most);
    /// @notice The terms name a result contract or a parameter, but their matching is not posted.
    error Rounds_NothingPosted();

    /// @notice Opens a round. Restricted. Applications begin now. Its match is `Linear`, `CapitalConstrained` or
    /// `Pairwise`.
    function openRound(RoundTerms calldata terms) external returns (address round);

    /// @notice As `openRound`, for the treasury of a rail.
    /// @param rails the factory that opened the rail. This contract's AccessManager must have given a role the power to open its rails
    function openRailRound(address rails, uint256 railId, RoundTerms calldata terms) external returns (address round);

    /// @notice Cancels a round, until the result stands. Restricted. Everybody gets back what they gave.
    function cancelRound(address round, bytes32 reasonHash) external;

    /// @notice Cancels a round that has accepted no project by `contributeFrom`, so that its funders need not wait. Anyone can call.
    function cancelUnstarted(address round) external;

    /// @notice Publishes a project's progress report. Only its recipient can call.
    function reportProgress(address round, uint32 projectId, bytes32 reportHash, string calldata uri) external;

    /// @notice Holds a project's payouts, once, for at most 30 days. Restricted. The money remains the project's.
    function holdPayouts(address round, uint32 projectId, uint40 until, bytes32 reasonHash) external;

    /// @notice Ends a hold early. Restricted.
    function endHold(address round, uint32 projectId, bytes32 reasonHash) external;

    /// @notice Returns the terms that a round was opened with.
    function termsOf(address round) external view returns (RoundTerms memory);

    /// @notice Whether the round's forfeits go back to its funders, not to the commons. Factories of the first four releases lack it.
    function forfeitsGoToFunders(address round) external view returns (bool);

    function roundCount() external view returns (uint256);

    function implementation() external view returns (address);

    function commons() external view returns (ICommonsInflow);
}
