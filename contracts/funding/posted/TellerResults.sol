// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {IQuadraticRound, ProjectStatus} from "../rounds/IQuadraticRound.sol";
import {IMatchResult, MatchLeaf} from "./IMatchResult.sol";
import {ITellerResults} from "./ITellerResults.sol";

/// @title The matches of rounds whose result a teller computes off chain, and a guard can void
/// @dev It calls a round only through views, so nothing can re-enter. Posts for one address never touch another's.
contract TellerResults is ITellerResults {
    struct Post {
        bytes32 root;
        // slot 1: 12 + 5 = 17 bytes
        uint96 totalAssets;
        uint40 finalAt; // 0: no post stands
        uint96[] amounts;
    }

    address private immutable TELLER;
    address private immutable GUARD;
    uint32 private immutable POST_SECONDS;
    uint32 private immutable WINDOW_SECONDS;

    mapping(address round => Post) private _posts;

    constructor(address teller, address guard, uint32 postSeconds, uint32 windowSeconds) {
        if (teller == address(0) || guard == address(0) || teller == guard) revert Teller_BadAccounts(teller, guard);
        if (postSeconds == 0 || windowSeconds == 0) revert Teller_NoDuration();
        (TELLER, GUARD, POST_SECONDS, WINDOW_SECONDS) = (teller, guard, postSeconds, windowSeconds);
    }

    /// @dev INV-ROUND-16, INV-ROUND-17
    /// @inheritdoc ITellerResults
    function post(address round, uint96[] calldata amounts) external {
        if (msg.sender != TELLER) revert Teller_NotTeller(msg.sender);
        uint256 from = IQuadraticRound(round).contributionsCloseAt();
        if (block.timestamp < from) revert Teller_TooEarly(from);
        if (block.timestamp >= from + POST_SECONDS) revert Teller_PastDeadline(from + POST_SECONDS);
        if (IQuadraticRound(round).isVoid()) revert Teller_RoundCancelled(round);
        Post storage latest = _posts[round];
        if (_isFinal(latest)) revert Teller_AlreadyFinal(round);
        bytes32 root = keccak256(abi.encode(round, amounts));
        if (latest.finalAt != 0 && latest.root == root) revert Teller_AlreadyPosted(root);
        uint256 total = _checkedTotal(IQuadraticRound(round), amounts);

        uint40 finalAt = uint40(block.timestamp + WINDOW_SECONDS);
        latest.root = root;
        // the total is at most a round's pool, which is below 2^96
        (latest.totalAssets, latest.finalAt) = (uint96(total), finalAt);
        latest.amounts = amounts;
        emit ResultPosted(round, root, total, finalAt);
    }

    /// @dev INV-ROUND-17
    /// @inheritdoc ITellerResults
    function voidPost(address round, bytes32 root, bytes32 reasonHash) external {
        if (msg.sender != GUARD) revert Teller_NotGuard(msg.sender);
        Post storage latest = _posts[round];
        if (latest.finalAt == 0 || latest.root != root) revert Teller_NoSuchPost(root);
        if (_isFinal(latest)) revert Teller_AlreadyFinal(round);
        latest.finalAt = 0;
        emit ResultVoided(round, root, reasonHash);
    }

    /// @inheritdoc IMatchResult
    function finalResult(address round) external view returns (bytes32 resultRoot, uint256 totalMatched) {
        Post storage latest = _finalPost(round);
        return (latest.root, latest.totalAssets);
    }

    /// @dev INV-ROUND-18: nothing can be posted from the deadline on, so this never changes back.
    /// @inheritdoc IMatchResult
    function hasFailed(address round) external view returns (bool) {
        return _posts[round].finalAt == 0 && block.timestamp >= deadlineOf(round);
    }

    /// @inheritdoc IMatchResult
    function matchedOf(
        address round,
        MatchLeaf calldata leaf,
        bytes32[] calldata
    ) external view returns (uint256 matchedAssets) {
        return _finalPost(round).amounts[leaf.project];
    }

    /// @inheritdoc ITellerResults
    function postOf(
        address round
    ) external view returns (bytes32 root, uint256 totalAssets, uint40 finalAt, uint96[] memory amounts) {
        Post storage latest = _posts[round];
        return (latest.root, latest.totalAssets, latest.finalAt, latest.amounts);
    }

    /// @inheritdoc ITellerResults
    function settings()
        external
        view
        returns (address teller, address guard, uint32 postSeconds, uint32 windowSeconds)
    {
        return (TELLER, GUARD, POST_SECONDS, WINDOW_SECONDS);
    }

    /// @inheritdoc ITellerResults
    function deadlineOf(address round) public view returns (uint256) {
        return uint256(IQuadraticRound(round).contributionsCloseAt()) + POST_SECONDS;
    }

    /// @dev Adds up the amounts, and refuses any that the round could not pay. The reviewer decides how long the loop is.
    function _checkedTotal(IQuadraticRound round, uint96[] calldata amounts) private view returns (uint256 total) {
        uint256 projects = round.projectCount();
        if (amounts.length != projects) revert Teller_WrongCount(amounts.length, projects);
        (, , uint256 poolAssets, uint256 capAssets) = round.postedTerms();
        for (uint32 projectId = 0; projectId < projects; ++projectId) {
            uint256 assets = amounts[projectId];
            if (assets == 0) continue;
            if (assets > capAssets) revert Teller_AboveCap(projectId, assets, capAssets);
            if (round.projectOf(projectId).status != ProjectStatus.Accepted) revert Teller_NotAccepted(projectId);
            total += assets;
        }
        if (total > poolAssets) revert Teller_AbovePool(total, poolAssets);
    }

    function _finalPost(address round) private view returns (Post storage latest) {
        latest = _posts[round];
        if (!_isFinal(latest)) revert Teller_NotFinal(round);
    }

    function _isFinal(Post storage latest) private view returns (bool) {
        return latest.finalAt != 0 && block.timestamp >= latest.finalAt;
    }
}
