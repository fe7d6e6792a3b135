// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {CommonBase} from "@chainlink/contracts/src/v0.8/vendor/forge-std/src/Base.sol";
import {StdUtils} from "@chainlink/contracts/src/v0.8/vendor/forge-std/src/StdUtils.sol";
import {Test} from "@chainlink/contracts/src/v0.8/vendor/forge-std/src/Test.sol";
import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";

import {MatchLeaf} from "../../../contracts/funding/posted/IMatchResult.sol";
import {ITellerResults} from "../../../contracts/funding/posted/ITellerResults.sol";
import {Gift} from "../../../contracts/funding/rounds/Gift.sol";
import {IIdentityGate} from "../../../contracts/funding/rounds/IIdentityGate.sol";
import {
    FORFEITS_TO_FUNDERS,
    IQuadraticRound,
    RoundStatus,
    RoundTerms
} from "../../../contracts/funding/rounds/IQuadraticRound.sol";
import {IRoundFactory} from "../../../contracts/funding/rounds/IRoundFactory.sol";
import {MatchVariant} from "../../../contracts/funding/rounds/MatchFormula.sol";
import {Artifact} from "../Artifact.sol";

interface IMintable is IERC20 {
    function mint(address to, uint256 assets) external;
}

/// @notice A round of five projects, of which one is disqualified, with a cap of 40 %. Teller, guard and a stranger each
/// try every call, with sound and unsound amounts, while time passes. Meanwhile projects leave, the pool grows and is
/// refunded, milestones are released and forfeited, and the round may be cancelled.
/// @dev Keeps its own record of the standing post, and predicts from it whether each call succeeds.
contract TellerHandler is CommonBase, StdUtils {
    uint32 public constant PROJECTS = 5;
    uint32 public constant DISQUALIFIED = 2;
    uint256 public constant GIFT = 700;
    uint32 private constant POST_SECONDS = 10 days;
    uint32 private constant WINDOW_SECONDS = 3 days;
    address private constant TELLER = address(0x7e11e7);
    address private constant GUARD = address(0x60a7d);
    address private constant STRANGER = address(0x57a9);

    IQuadraticRound public immutable round;
    ITellerResults public immutable results;
    IMintable public immutable asset;
    IRoundFactory private immutable _factory;
    RoundTerms private _terms;

    string public broken;
    uint256 public finalAt; // 0: no post stands
    uint96[] private _standing;
    uint256 public pool = 1_000_003;
    bool public isCancelled;
    mapping(uint256 project => bool) public isRemoved;
    mapping(uint256 project => bool) private _isForfeited;

    constructor() {
        asset = IMintable(Artifact.deploy("TestStablecoin.sol:TestStablecoin", abi.encode("Asset", "AST", 6)));
        results = ITellerResults(
            Artifact.deploy("TellerResults.sol:TellerResults", abi.encode(TELLER, GUARD, POST_SECONDS, WINDOW_SECONDS))
        );
        address access = Artifact.deploy("AccessManager.sol:AccessManager", abi.encode(address(this)));
        address implementation = Artifact.deploy("QuadraticRound.sol:QuadraticRound", "");
        address factory = Artifact.deploy("RoundFactory.sol:RoundFactory", abi.encode(access, implementation, access));
        uint40 now_ = uint40(block.timestamp);
        _terms.asset = asset;
        _terms.variant = MatchVariant.Pairwise;
        _terms.capBps = 4_000 + FORFEITS_TO_FUNDERS;
        _terms.applyUntil = now_ + 1 days;
        _terms.contributeFrom = now_ + 2 days;
        _terms.contributeUntil = now_ + 3 days;
        _terms.reviewUntil = now_ + 4 days;
        _terms.payoutUntil = now_ + 40 days;
        _terms.reviewer = address(this);
        // Every account is a person here: the gate plays no part in a post.
        _terms.gate = IIdentityGate(access);
        vm.mockCall(access, abi.encodeWithSelector(IIdentityGate.identify.selector), abi.encode(keccak256("person")));
        _terms.results = results;
        _terms.postedParameter = 1e4;
        _terms.milestoneBps = [3333, 6667];
        _factory = IRoundFactory(factory);
        round = IQuadraticRound(_factory.openRound(_terms));
        _fill();
    }

    function _fill() private {
        Gift[] memory gifts = new Gift[](PROJECTS);
        for (uint256 i = 0; i < PROJECTS; ++i) {
            vm.prank(recipient(i));
            round.applyAsProject(keccak256("dossier"), "");
            round.review(recipient(i), keccak256("dossier"), true, 0);
            gifts[i] = Gift.wrap((i << 224) | GIFT);
        }
        asset.mint(address(this), pool + PROJECTS * GIFT);
        asset.approve(address(round), type(uint256).max);
        round.fundPool(pool);
        vm.warp(_terms.contributeFrom);
        round.contribute(keccak256("attestation"), gifts);
        round.disqualify(DISQUALIFIED, 0);
        isRemoved[DISQUALIFIED] = true;
        vm.warp(_terms.contributeUntil);
    }

    function post(uint256 seed, uint256 sizes) external {
        uint256 flaw = (seed >> 8) % 12;
        uint96[] memory amounts = new uint96[](
            flaw == 0
                ? PROJECTS + 1
                : flaw == 1
                    ? PROJECTS - 1
                    : PROJECTS
        );
        uint256 total;
        for (uint256 i = 0; i < amounts.length; ++i) {
            uint256 assets =
                flaw == 2
                    ? cap()
                    : flaw == 3
                        ? 0
                        : uint256(keccak256(abi.encode(sizes, i))) % (cap() + 1);
            if (isRemoved[i]) assets = flaw == 4 ? 1 : 0;
            if (flaw == 5) assets = i == 0 ? cap() + 1 : 0;
            amounts[i] = uint96(assets);
            total += assets;
        }
        bool isSound = amounts.length == PROJECTS && flaw != 4 && flaw != 5 && total <= pool;
        bool isNew = finalAt == 0 || keccak256(abi.encode(amounts)) != keccak256(abi.encode(_standing));
        bool isOpen = block.timestamp >= _terms.reviewUntil && block.timestamp < _deadline() && !_isFinal();
        address caller = _caller(seed, TELLER, GUARD);
        bool allowed = caller == TELLER && isSound && isNew && isOpen && !isCancelled;
        vm.prank(caller);
        try results.post(address(round), amounts) {
            if (!allowed) broken = "a post that was not allowed";
            _standing = amounts;
            finalAt = block.timestamp + WINDOW_SECONDS;
        } catch {
            if (allowed) broken = "a post refused";
        }
    }

    function voidPost(uint256 seed) external {
        bool isNamed = (seed >> 8) % 4 != 0;
        bytes32 root = isNamed ? keccak256(abi.encode(round, _standing)) : bytes32(seed);
        address caller = _caller(seed, GUARD, TELLER);
        bool allowed = caller == GUARD && isNamed && finalAt != 0 && !_isFinal();
        vm.prank(caller);
        try results.voidPost(address(round), root, 0) {
            if (!allowed) broken = "a void that was not allowed";
            finalAt = 0;
        } catch {
            if (allowed) broken = "a void refused";
        }
    }

    /// @dev Often lands on the last second of a period, or on the first after it.
    function warp(uint256 seed) external {
        uint256 edge =
            block.timestamp < _terms.reviewUntil
                ? _terms.reviewUntil
                : seed % 32 == 0
                    ? _deadline()
                    : finalAt;
        uint256 to = seed % 4 == 0 && edge > block.timestamp ? edge - ((seed >> 8) % 2) : block.timestamp + 1 days;
        vm.warp(to);
    }

    /// @dev None of this may work from the end of the review, when a post can rely on the projects and the pool.
    function changeRound(uint256 seed) external {
        uint32 project = uint32((seed >> 8) % PROJECTS);
        bool isDone;
        if (seed % 3 == 0) {
            uint256 assets = 1 + ((seed >> 8) % 500_000);
            asset.mint(address(this), assets);
            isDone = _try(address(this), abi.encodeCall(round.fundPool, (assets)));
            if (isDone) pool += assets;
        } else {
            isDone =
                seed % 3 == 1
                    ? _try(address(this), abi.encodeCall(round.disqualify, (project, 0)))
                    : _try(recipient(project), abi.encodeCall(round.leaveRound, (project)));
            if (isDone) isRemoved[project] = true;
        }
        if (isDone && block.timestamp >= _terms.reviewUntil) broken = "the round changed after its review";
    }

    /// @dev Cancelling ends most other calls, so it is rare.
    function settle(uint256 seed) external {
        uint32 project = uint32((seed >> 8) % PROJECTS);
        uint256 kind = seed % 32;
        if (kind == 31) {
            try _factory.cancelRound(address(round), 0) {
                isCancelled = true;
            } catch {}
        } else if (kind % 3 == 0) {
            _try(STRANGER, abi.encodeCall(round.refundPool, (address(this))));
        } else if (kind % 3 == 1) {
            _try(address(this), abi.encodeCall(round.release, (project, 0)));
        } else if (_try(address(this), abi.encodeCall(round.forfeit, (project, _line(project), new bytes32[](0), 0)))) {
            _isForfeited[project] = true;
        }
    }

    function conclude() public {
        bool isOpen = round.status() == RoundStatus.Open;
        vm.prank(STRANGER);
        try round.lapse() {
            if (!hasFailed()) broken = "a lapse that was not allowed";
            return;
        } catch {
            if (isOpen && hasFailed()) broken = "a lapse refused";
        }
        vm.prank(STRANGER);
        try round.adoptResult() {
            if (!_isFinal()) broken = "adopted what was not final";
        } catch {
            if (isOpen && _isFinal()) broken = "a final post refused";
        }
    }

    function collect(uint256 seed) public {
        uint32 project = uint32(seed % PROJECTS);
        try round.collectMatch(project, recipient(project), _line(project), new bytes32[](0)) {} catch {}
        try round.collectContributed(project, 0, recipient(project)) {} catch {}
    }

    /// @notice Lets all time pass, and makes only calls that anybody can make.
    function finish() external {
        vm.warp(block.timestamp + 40 days);
        conclude();
        for (uint32 i = 0; i < PROJECTS; ++i) {
            collect(i);
            if (isCancelled || isRemoved[i]) round.refund(i, address(this), 0);
        }
        if (round.refundablePool(address(this)) != 0) round.refundPool(address(this));
    }

    function hasFailed() public view returns (bool) {
        return finalAt == 0 && block.timestamp >= _deadline();
    }

    function matchOf(uint256 project) external view returns (uint256) {
        uint256 matched = _isFinal() ? _standing[project] : 0;
        return _isForfeited[project] ? (matched * _terms.milestoneBps[0]) / 1e4 : matched;
    }

    function cap() public view returns (uint256) {
        return (pool * 4) / 10;
    }

    function recipient(uint256 i) public pure returns (address) {
        return address(uint160(0xca110000 + i));
    }

    /// @dev The line claims the whole pool, which must not matter.
    function _line(uint32 project) private view returns (MatchLeaf memory leaf) {
        (leaf.project, leaf.matched) = (project, pool);
    }

    function _try(address caller, bytes memory data) private returns (bool isDone) {
        vm.prank(caller);
        (isDone, ) = address(round).call(data);
    }

    function _caller(uint256 seed, address entitled, address other) private pure returns (address) {
        return
            seed % 8 == 6
                ? other
                : seed % 8 == 7
                    ? STRANGER
                    : entitled;
    }

    function _deadline() private view returns (uint256) {
        return _terms.reviewUntil + POST_SECONDS;
    }

    function _isFinal() private view returns (bool) {
        return finalAt != 0 && block.timestamp >= finalAt;
    }
}

contract TellerResultsInvariantTest is Test {
    TellerHandler private _handler;

    function setUp() external {
        vm.warp(1_700_000_000);
        _handler = new TellerHandler();
        targetContract(address(_handler));
        bytes4[] memory actions = new bytes4[](7);
        actions[0] = _handler.post.selector;
        actions[1] = _handler.voidPost.selector;
        actions[2] = _handler.warp.selector;
        actions[3] = _handler.conclude.selector;
        actions[4] = _handler.collect.selector;
        actions[5] = _handler.changeRound.selector;
        actions[6] = _handler.settle.selector;
        targetSelector(FuzzSelector(address(_handler), actions));
    }

    function invariant_all() public {
        check_ROUND_17_onlyTellerAndGuardChangeAPostAndNeverAFinalOne();
        uint256 now_ = vm.getBlockTimestamp();
        uint256 state = vm.snapshotState();
        _handler.finish();
        check_ROUND_16_matchesGoToAcceptedProjectsWithinTheCap();
        check_ROUND_18_everyTokenCanLeave();
        vm.revertToState(state);
        vm.warp(now_);
    }

    /// @dev Invariants that nothing ever happens under would hold as well.
    function test_theHandlerGetsToAPayout() public {
        _handler.warp(1);
        for (uint256 sizes = 0; _handler.finalAt() == 0; ++sizes) _handler.post(6 << 8, sizes);
        _handler.voidPost(1 << 8);
        assertEq(_handler.finalAt(), 0);
        for (uint256 sizes = 0; _handler.finalAt() == 0; ++sizes) _handler.post(6 << 8, sizes);
        _handler.finish();
        assertGt(_handler.asset().balanceOf(_handler.recipient(0)), _handler.GIFT());
        check_ROUND_16_matchesGoToAcceptedProjectsWithinTheCap();
        check_ROUND_18_everyTokenCanLeave();
    }

    function test_theHandlerGetsToAForfeit() public {
        _handler.changeRound(3);
        _handler.changeRound(1 << 8); // disqualifies project 1
        _handler.changeRound((4 << 8) + 1); // project 4 leaves
        assertTrue(_handler.pool() > 1_000_003 && _handler.isRemoved(1) && _handler.isRemoved(4));
        _postUntilFinal();
        _handler.conclude();
        uint256 matched = _handler.matchOf(0);
        _handler.settle(0);
        _handler.settle(2);
        assertLt(_handler.matchOf(0), matched);
        invariant_all();
    }

    function test_aRoundThatIsCancelledAfterAFinalPostRefundsEverything() public {
        _postUntilFinal();
        _handler.settle(31);
        assertTrue(_handler.isCancelled());
        invariant_all();
    }

    function _postUntilFinal() private {
        _handler.warp(1);
        for (uint256 sizes = 0; _handler.finalAt() == 0; ++sizes) _handler.post(6 << 8, sizes);
        vm.warp(_handler.finalAt());
    }

    /// @dev INV-ROUND-16
    function check_ROUND_16_matchesGoToAcceptedProjectsWithinTheCap() internal view {
        for (uint256 i = 0; i < _handler.PROJECTS(); ++i) {
            uint256 paid = _handler.asset().balanceOf(_handler.recipient(i));
            assertEq(paid, _handler.isCancelled() || _handler.isRemoved(i) ? 0 : _handler.GIFT() + _handler.matchOf(i));
            assertLe(paid, _handler.GIFT() + _handler.cap());
        }
    }

    /// @dev INV-ROUND-17
    function check_ROUND_17_onlyTellerAndGuardChangeAPostAndNeverAFinalOne() internal view {
        assertEq(_handler.broken(), "");
        (, , uint40 finalAt, ) = _handler.results().postOf(address(_handler.round()));
        assertEq(finalAt, _handler.finalAt());
        assertEq(_handler.results().hasFailed(address(_handler.round())), _handler.hasFailed());
    }

    /// @dev INV-ROUND-18
    function check_ROUND_18_everyTokenCanLeave() internal view {
        assertEq(_handler.broken(), "");
        assertEq(_handler.asset().balanceOf(address(_handler.round())), 0);
    }
}
