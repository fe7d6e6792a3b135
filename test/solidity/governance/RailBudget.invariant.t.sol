// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {Test} from "@chainlink/contracts/src/v0.8/vendor/forge-std/src/Test.sol";
import {Clones} from "@openzeppelin/contracts/proxy/Clones.sol";

import {ICoverPools} from "../../../contracts/cover/ICoverPools.sol";
import {IQuadraticRound, RoundTerms} from "../../../contracts/funding/rounds/IQuadraticRound.sol";
import {IRoundFactory} from "../../../contracts/funding/rounds/IRoundFactory.sol";
import {Budget, IRailBudget} from "../../../contracts/governance/rail/IRailBudget.sol";
import {HostileSpender} from "../../mocks/HostileSpender.sol";
import {TestStablecoin} from "../../mocks/TestStablecoin.sol";
import {Artifact} from "../Artifact.sol";

/// @dev The timelock of a captured rail, whose pools and rounds are false. It keeps its own book: a sum for each numbered period.
contract RailBudgetHandler is Test {
    IRailBudget public treasury;
    TestStablecoin public token = new TestStablecoin("Test Dollar", "TUSD", 6);
    HostileSpender public thief = new HostileSpender(token);
    uint256 public assets;
    uint256 public periodSeconds;
    uint256 public setAt;
    uint256 public counted;
    uint256 public wrongAnswers;
    uint256 private _budgetNumber;
    mapping(uint256 budget => mapping(uint256 period => uint256)) private _spent;

    constructor() {
        address code = Artifact.deploy("RailTreasury.sol:RailTreasury", "");
        treasury = IRailBudget(Clones.cloneWithImmutableArgs(code, abi.encodePacked(address(this), address(this))));
        token.mint(address(treasury), type(uint128).max);
        (assets, periodSeconds, setAt) = (1_000, 10, block.timestamp);
        treasury.initialize(Budget(token, 1_000, 10));
    }

    /// @dev Periods are short, so that their first and last seconds come often.
    function warp(uint8 seed) external {
        vm.warp(block.timestamp + (seed % 25));
    }

    function setBudget(uint16 seed) external {
        if (seed % 4 != 0) return;
        (assets, periodSeconds, setAt) = (seed % 1_999, seed % 13, block.timestamp);
        ++_budgetNumber;
        treasury.setBudget(Budget(token, uint96(assets), uint32(periodSeconds)));
    }

    function spend(uint8 way, uint16 seed, bool takesAll) external {
        uint256 amount = seed % 3 == 0 ? left() + (seed % 2) : seed % 700;
        thief.limit(takesAll ? type(uint256).max : amount / 2);
        (bool success, ) = address(treasury).call(_callOf(way % 5, amount));
        if (success != amount <= left()) ++wrongAnswers;
        if (!success) return;
        _spent[_budgetNumber][period()] += amount;
        counted += amount;
    }

    function endSubsidy() external {
        treasury.endSubsidy(ICoverPools(address(thief)), 2);
    }

    function period() public view returns (uint256) {
        return periodSeconds == 0 ? 0 : (block.timestamp - setAt) / periodSeconds;
    }

    function left() public view returns (uint256) {
        return assets - _spent[_budgetNumber][period()];
    }

    function _callOf(uint256 way, uint256 amount) private view returns (bytes memory) {
        address to = address(thief);
        if (way == 0) return abi.encodeCall(IRailBudget.spend, (to, amount, 0));
        if (way == 1) return abi.encodeCall(IRailBudget.subsidise, (ICoverPools(to), 2, to, amount));
        if (way == 2) return abi.encodeCall(IRailBudget.deposit, (ICoverPools(to), 0, amount));
        if (way == 3) return abi.encodeCall(IRailBudget.fundRound, (IQuadraticRound(to), amount));
        RoundTerms memory terms;
        return abi.encodeCall(IRailBudget.openRound, (IRoundFactory(to), to, 1, terms, amount));
    }
}

contract RailBudgetInvariants is Test {
    RailBudgetHandler private _rail;

    function setUp() public {
        vm.warp(1_800_000_000);
        _rail = new RailBudgetHandler();
        targetContract(address(_rail));
        bytes4[] memory selectors = new bytes4[](4);
        selectors[0] = _rail.warp.selector;
        selectors[1] = _rail.setBudget.selector;
        selectors[2] = _rail.spend.selector;
        selectors[3] = _rail.endSubsidy.selector;
        targetSelector(FuzzSelector(address(_rail), selectors));
    }

    function invariant_all() public view {
        check_RAIL_12_eachPeriodPaysUpToItsBudget();
        check_RAIL_12_nothingLeavesUncounted();
    }

    function check_RAIL_12_eachPeriodPaysUpToItsBudget() internal view {
        assertEq(_rail.wrongAnswers(), 0, "paid beyond the budget, or refused within it");
        (, uint256 leftAssets, uint256 renewsAt) = _rail.treasury().budgetOf();
        assertEq(leftAssets, _rail.left(), "left");
        uint256 length = _rail.periodSeconds();
        assertEq(renewsAt, length == 0 ? 0 : _rail.setAt() + (_rail.period() + 1) * length, "renewal");
    }

    function check_RAIL_12_nothingLeavesUncounted() internal view {
        (TestStablecoin token, address treasury) = (_rail.token(), address(_rail.treasury()));
        assertLe(type(uint128).max - token.balanceOf(treasury), _rail.counted(), "gone");
        assertEq(token.allowance(treasury, address(_rail.thief())), 0, "allowance");
    }
}
