// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";

import {ICommonsInflow} from "../commons/ICommonsInflow.sol";
import {IMatchResult, MatchLeaf, MatchTotals} from "./IMatchResult.sol";
import {IPostedRounds} from "./IPostedRound.sol";

/// @notice One contributor's gift to one project. Leaves are ascending by project, then by contributor.
struct ContributionLeaf {
    uint256 project;
    address contributor;
    uint256 amount; // > 0
}

/// @notice A posted result of a round.
struct Posting {
    bytes32 resultRoot; // over the MatchLeafs of all projects
    bytes32 contributionRoot; // over the ContributionLeafs
    uint256 contributionCount;
    MatchTotals totals; // over all projects
    bytes32 dataHash; // of what can be had at the address in the event, for convenience: nothing depends on it
}

enum PostStatus {
    None,
    Live,
    Defeated,
    Final, // this one decides
    Released, // stood as well, after another one was final
    Void // its round was cancelled
}

/// @notice Which move comes next, and which side has to make it.
enum Turn {
    Closed,
    PosterNodes, // show what is under a node
    PosterLeaf, // show what a leaf says
    PosterParts, // divide a sum as the challenger asked
    PosterTerm, // say what a single term is made of
    PosterName, // name one contributor in a range that is said to be empty
    ChallengerNode, // choose one of the nodes shown
    ChallengerLeaf, // prove the leaf that was shown wrong, or dispute its sum
    ChallengerPart, // choose one of the parts
    ChallengerSide, // choose one of the two factors of a pair of groups
    ChallengerRange // say where a sum is to be divided
}

/// @notice The kind of a disputed sum.
enum Sum {
    None,
    PairRows, // contributors i: all pairs of i with later ones
    PairRow, // contributors j > i
    Pair, // one pair
    PairOverlap, // projects: √c√c of the pair
    GroupRows, // groups g: all pairs of g with later ones
    GroupRow, // groups h > g
    Groups, // one pair of groups
    GroupSide, // contributors: their shares in g, towards h
    Share, // one contributor's share
    Memberships // projects: 1 for each that the contributor gave to
}

/// @title Accepts results that are computed off chain, for a bond, and rejects them when anyone proves them wrong
/// @notice For rounds whose matching is too expensive on chain, because every pair of contributors or of groups counts.
/// Anyone can post a result with a bond. During its challenge window, anyone can
/// - prove one of its lines wrong in one transaction, if they have the line: `proveWrong…`, `proveMissing…`,
/// `proveBroken…`
/// - demand a line that the poster keeps back: `demand`, then move by move down the tree, 64 nodes at a time
/// - dispute a project's amount: `dispute`, then move by move down the sums that it consists of, at most 64 parts at a
/// time, to a term that one transaction computes from the round's own storage.
///
/// A post is defeated if it is proved wrong, or if its poster runs out of time. A part of its bond goes to the winner,
/// the rest to the commons. A challenger who runs out of time, or whose last term was right, loses the bond to the
/// poster. A post that passed its window and all challenges is final. If the round is cancelled, the same calls return
/// every bond to whoever paid it. A round can have several posts at once, so a wrong one does not delay a right one, and
/// somebody else's right one can fall without harm. After a defeat there is a whole posting period again, so a round gets
/// no result only if nobody posts for that long.
/// @dev A challenge compares a post only with the round's storage, which everybody can read, so a challenger needs
/// nothing from the poster. Nobody commits to a sum in advance. The parts that a poster names must add up to the amount
/// claimed before; if that was wrong, one of the parts is wrong too. Contributors are divided by address, from 0 to
/// 2^160, so nobody can be left out or invented. Each side has one clock for all of its moves. Assumes an ERC-20 that
/// transfers exact amounts, a round that follows `IPostedRound`, and at least one honest challenger who can get a
/// transaction included within the window and each clock. Nothing can be paused, and nobody has privileges.
interface IMatchPosts is IMatchResult {
    event Posted(
        uint256 indexed postId,
        address indexed round,
        address indexed poster,
        bytes32 resultRoot,
        bytes32 contributionRoot,
        uint256 contributionCount,
        MatchTotals totals,
        uint40 challengeBy
    );
    event DataPublished(uint256 indexed postId, bytes32 dataHash, string dataUri);
    event PostDefeated(
        uint256 indexed postId,
        address indexed round,
        address indexed winner,
        uint256 rewardAssets,
        uint256 commonsAssets
    );
    /// @notice The post would have been defeated, but its round was cancelled, so its bond is returned.
    event PostVoided(uint256 indexed postId, address indexed round);
    event AnswererSet(address indexed poster, address indexed account, bool canAnswer);
    event PostConcluded(uint256 indexed postId, address indexed round, bool isFinal);
    event ChallengeOpened(uint256 indexed challengeId, uint256 indexed postId, address indexed challenger);
    event ChallengeLost(uint256 indexed challengeId, uint256 indexed postId, uint256 bondAssets);
    event ChallengeReturned(uint256 indexed challengeId, uint256 indexed postId, uint256 bondAssets);
    /// @notice The next nodes, or one node, of a tree are demanded: of `contributions` or of results, `height` levels
    /// above the leaves.
    event NodeDemanded(uint256 indexed challengeId, bool contributions, uint256 height, uint256 index, bytes32 node);
    event NodesShown(uint256 indexed challengeId, bytes32[] nodes);
    event ResultShown(uint256 indexed challengeId, uint256 project, uint256 raw, uint256 matched, MatchTotals before);
    event ContributionShown(uint256 indexed challengeId, uint256 project, address contributor, uint256 amount);
    /// @notice The sum that is in dispute from now on. It runs over [from, to) of what `sum` says, and `value` is its
    /// claimed amount. `first` and `second` are fixed by the kind of sum: a contributor, a pair of them, a group, or a
    /// pair of groups.
    event SumDisputed(
        uint256 indexed challengeId,
        Sum sum,
        uint256 project,
        uint256 first,
        uint256 second,
        uint256 from,
        uint256 to,
        uint256 value
    );
    event PartsAsked(uint256 indexed challengeId, uint256[] bounds);
    event PartsNamed(uint256 indexed challengeId, uint256[] values);
    event EmptyClaimed(uint256 indexed challengeId, uint256 from, uint256 to, uint256 value);
    event GroupsNamed(uint256 indexed challengeId, uint256 side, uint256 otherSide);
    event ShareNamed(uint256 indexed challengeId, uint256 memberships, bool linked);
    event Credited(address indexed account, uint256 assets);
    event Collected(address indexed account, uint256 assets);
    event PaidToCommons(address indexed round, uint256 assets);

    error Posts_UnknownRound(address round);
    error Posts_RoundVoid(address round);
    error Posts_BadTerms();
    error Posts_TooEarly(uint256 from);
    error Posts_TooLate(uint256 until);
    error Posts_OverBudget(uint256 totalMatched, uint256 budgetAssets);
    /// @notice No lines can have these totals: more capped projects than there are, or than leave anything of the
    /// budget; or a larger `raw` of capped projects than of all.
    error Posts_BadTotals(MatchTotals totals);
    error Posts_TooMany(uint256 count, uint256 most);
    /// @notice A root or a total without leaves.
    error Posts_NothingThere();
    error Posts_BondShort(uint256 received, uint256 bondAssets);
    error Posts_NotLive(uint256 postId, PostStatus status);
    error Posts_Challenged(uint256 postId, uint256 openChallenges);
    error Posts_NotFinal(address round);
    error Posts_NotInTree(bytes32 expected, bytes32 actual);
    error Posts_BadPath(uint256 length, uint256 depth);
    error Posts_NoSuchLeaf(uint256 index, uint256 count);
    error Posts_NotWrong();
    error Posts_NotTurn(Turn turn);
    error Posts_NotParty(address account);
    error Posts_OutOfTime(uint256 overSeconds);
    error Posts_InTime(uint256 leftSeconds);
    error Posts_NotOver(uint256 challengeId);
    error Posts_NotShown();
    error Posts_BadBounds();
    error Posts_TooManyDivisions(uint256 most);
    error Posts_BadParts(uint256 sum, uint256 value);
    error Posts_NotThisTerm(uint256 computed, uint256 value);
    error Posts_NotTerm(Sum sum);
    error Posts_NotLinked(address contributor, uint256 group);
    error Posts_NotInRange(address contributor);
    error Posts_NothingOwed(address account);

    /// @notice Posts a result between the close of contributions and `postBy`. Takes the bond from the caller.
    /// @param dataUri where to download the leaves; nothing depends on it
    function post(address round, Posting calldata posting, string calldata dataUri) external returns (uint256 postId);

    /// @notice Lets an account answer challenges of all of the caller's posts, past and future, or stops it. A poster can
    /// name several. Name only accounts that you trust with your bonds: a wrong answer of theirs cannot be taken back, and
    /// costs the poster the bond. They can neither collect nor move any money.
    function setAnswerer(address account, bool canAnswer) external;

    /// @notice Ends a post that was not defeated, and returns its bond. The first one of a round becomes final. Anyone
    /// can call.
    function conclude(uint256 postId) external;

    /// @notice Proves a line wrong by itself: it is not in its project's place; its payment does not follow from its
    /// `raw`; or it is the first or last line and does not start at zero or end at the totals.
    function proveWrongResult(uint256 postId, uint256 index, MatchLeaf calldata leaf, bytes32[] calldata path) external;

    /// @notice Proves that a line does not continue the running totals of the line before it.
    function proveBrokenTotals(
        uint256 postId,
        uint256 index,
        MatchLeaf calldata leaf,
        bytes32[] calldata path,
        MatchLeaf calldata next,
        bytes32[] calldata nextPath
    ) external;

    /// @notice Proves that the round has another amount for a contribution, or none at all.
    function proveWrongContribution(
        uint256 postId,
        uint256 index,
        ContributionLeaf calldata leaf,
        bytes32[] calldata path
    ) external;

    /// @notice Proves that two consecutive contributions are not ascending, so one is duplicated or out of place.
    function proveDisorder(
        uint256 postId,
        uint256 index,
        ContributionLeaf calldata leaf,
        bytes32[] calldata path,
        ContributionLeaf calldata next,
        bytes32[] calldata nextPath
    ) external;

    /// @notice Proves that a contribution of the round is missing. Its place would be just before `index`.
    /// @param before leaf at `index − 1`; ignored, with an empty path, if `index` is 0
    /// @param next leaf at `index`; ignored, with an empty path, if `index` is the count
    function proveMissing(
        uint256 postId,
        uint256 project,
        address contributor,
        uint256 index,
        ContributionLeaf calldata before,
        bytes32[] calldata beforePath,
        ContributionLeaf calldata next,
        bytes32[] calldata nextPath
    ) external;

    /// @notice Challenges, for a bond, a poster who keeps back the leaves of a tree. The poster must then show the
    /// nodes below the root.
    function demand(uint256 postId, bool contributions) external returns (uint256 challengeId);

    /// @notice Poster: shows the nodes up to six levels below the demanded one.
    function showNodes(uint256 challengeId, bytes32[] calldata nodes) external;

    /// @notice Challenger: continues with one of these nodes. A node behind the last leaf that is not empty defeats the
    /// post.
    function choose(uint256 challengeId, bytes32[] calldata nodes, uint256 chosen) external;

    /// @notice Poster: shows the contents of a result's leaf.
    function showResult(uint256 challengeId, MatchLeaf calldata leaf) external;

    /// @notice Poster: shows the contents of a contribution's leaf.
    function showContribution(uint256 challengeId, ContributionLeaf calldata leaf) external;

    /// @notice Challenges, for a bond, a project's `raw`. If anything else is wrong with its line, a proof is cheaper.
    /// @param bounds see `divide`
    function dispute(
        uint256 postId,
        MatchLeaf calldata leaf,
        bytes32[] calldata path,
        uint256[] calldata bounds
    ) external returns (uint256 challengeId);

    /// @notice Like `dispute`, for a line that was shown in this challenge.
    function disputeShown(uint256 challengeId, MatchLeaf calldata leaf, uint256[] calldata bounds) external;

    /// @notice Challenger: divides the disputed range, with 1 to 63 ascending bounds inside it. Pass none if there is
    /// nothing to divide. A short sum over projects is then computed at once, and decides.
    function divide(uint256 challengeId, uint256[] calldata bounds) external;

    /// @notice Poster: names the amount of each part. The parts must add up to the disputed value.
    function nameParts(uint256 challengeId, uint256[] calldata values) external;

    /// @notice Challenger: continues with one part, and divides it, or what it leads to.
    /// @param bounds the bounds that were asked for
    /// @param values the amounts that were named
    function narrow(
        uint256 challengeId,
        uint256[] calldata bounds,
        uint256[] calldata values,
        uint256 chosen,
        uint256[] calldata nextBounds
    ) external;

    /// @notice Challenger: claims that nobody counts in this part, although its amount is above zero.
    function claimEmpty(
        uint256 challengeId,
        uint256[] calldata bounds,
        uint256[] calldata values,
        uint256 chosen
    ) external;

    /// @notice Poster: names somebody who counts in it. The challenger then loses.
    function nameContributor(uint256 challengeId, address contributor) external;

    /// @notice Poster: names the overlap of a pair. The pair's term must follow from it.
    function namePair(uint256 challengeId, uint256 overlap) external;

    /// @notice Poster: names the two sides of a pair of groups. The pair's term must follow from them.
    function nameGroups(uint256 challengeId, uint256 side, uint256 otherSide) external;

    /// @notice Challenger: continues with one of the two sides.
    function chooseSide(
        uint256 challengeId,
        uint256 side,
        uint256 otherSide,
        bool other,
        uint256[] calldata bounds
    ) external;

    /// @notice Poster: names how many groups a contributor belongs to, and whether it is linked to the other group. Its
    /// share must follow.
    /// @param through a group of the contributor that shares a member with the other group
    /// @param common that member
    function nameShare(uint256 challengeId, uint256 memberships, bool linked, uint256 through, address common) external;

    /// @notice Challenger: proves that a contributor is linked although the poster denied it. This defeats the post.
    function proveLinked(uint256 challengeId, uint256 through, address common) external;

    /// @notice Ends a challenge whose next move is overdue; the side that had to make it loses. Anyone can call.
    function expire(uint256 challengeId) external;

    /// @notice Returns the bond of a challenger if something else defeated the post. Anyone can call.
    function settle(uint256 challengeId) external;

    /// @notice Pays an account what it is owed. Anyone can call.
    function collect(address account) external returns (uint256 assets);

    /// @notice Pays the commons their part of the bonds of a round's defeated posts. Anyone can call.
    function payCommons(address round) external returns (uint256 assets);

    function postOf(
        uint256 postId
    )
        external
        view
        returns (
            address round,
            address poster,
            PostStatus status,
            uint40 challengeBy,
            uint256 openChallenges,
            Posting memory posting
        );

    function challengeOf(
        uint256 challengeId
    )
        external
        view
        returns (
            uint256 postId,
            address challenger,
            Turn turn,
            uint256 moveBy,
            uint256 posterSeconds,
            uint256 challengerSeconds,
            uint256 divisions
        );

    /// @notice Returns the sum in dispute. `sum` is None if the challenge has not reached one.
    function disputedSum(
        uint256 challengeId
    )
        external
        view
        returns (Sum sum, uint256 project, uint256 first, uint256 second, uint256 from, uint256 to, uint256 value);

    /// @notice Whether an account can answer challenges for a poster.
    function isAnswerer(address poster, address account) external view returns (bool);

    /// @notice Returns the end of the time to post for a round, exclusive: `postingSeconds` after contributions closed or
    /// after the last defeat of one of its posts, whichever is later.
    function postBy(address round) external view returns (uint256);

    function owedTo(address account) external view returns (uint256);

    function owedToCommons(address round) external view returns (uint256);

    /// @notice Returns the final post of a round, or 0 if there is none.
    function finalPostOf(address round) external view returns (uint256 postId);

    /// @notice Returns how many posts of a round can still become final.
    function livePostsOf(address round) external view returns (uint256);

    function rounds() external view returns (IPostedRounds);

    function asset() external view returns (IERC20);

    function commons() external view returns (ICommonsInflow);

    function postBondAssets() external view returns (uint256);

    function challengeBondAssets() external view returns (uint256);

    function rewardBps() external view returns (uint256);

    function postingSeconds() external view returns (uint256);

    function challengeSeconds() external view returns (uint256);

    function clockSeconds() external view returns (uint256);
}
