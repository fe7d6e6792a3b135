// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {CommonBase} from "@chainlink/contracts/src/v0.8/vendor/forge-std/src/Base.sol";
import {StdUtils} from "@chainlink/contracts/src/v0.8/vendor/forge-std/src/StdUtils.sol";

import {AepId, Anchor, AnchorState, FeedId} from "../../../contracts/evidence/IEvidenceRegistry.sol";
import {FiatOrders} from "../../../contracts/payments/FiatOrders.sol";
import {Recipient} from "../../../contracts/payments/IFiatAccounts.sol";
import {Answer, Order, OrderId, OrderState} from "../../../contracts/payments/IFiatOrders.sol";
import {TestStablecoin} from "../../mocks/TestStablecoin.sol";

/// @notice A recipient with two people who act for it, a provider and a committee at once. It is the registry too: each answer is final.
/// @dev Keeps its own books. It never reads back from the contract what the contract should have done.
contract FiatHandler is CommonBase, StdUtils {
    uint256 private constant INITIATOR_KEY = 0xA11CE;
    uint256 private constant RETURN_SECONDS = 90 days;

    struct Known {
        Order order;
        OrderState state;
        bool hasBond;
        bool isReported;
        uint256 releaseAt;
        uint256 payments; // how often the escrow went to the provider
        uint256 unpaid;
    }

    FiatOrders public orders;
    TestStablecoin public token;
    Recipient private _recipient;
    Known[] private _known;
    uint32 private _sequence;

    uint256 public owed;
    uint256 public opened;
    uint256 public released; // from escrow to the provider
    uint256 public returned; // from escrow to the recipient
    uint256 public bonds;
    uint256 public balance; // of the provider
    uint256 public debt; // of the provider
    uint256 public lost; // bonds for the commons
    string public broken;
    mapping(bytes32 action => uint256) public calls;

    /// @dev Not in the constructor: the fuzzer would not know the contract again.
    function begin(FiatOrders orders_, TestStablecoin token_) external {
        (orders, token) = (orders_, token_);
        _recipient = Recipient(vm.addr(INITIATOR_KEY), address(this), "household");
        token.mint(address(this), 1e30);
        token.approve(address(orders), type(uint256).max);
    }

    // —— the registry ————————————————————————————————————————————————————————————————————————————————————————

    function evidenceOf(AepId) external view returns (FeedId, Anchor memory anchor, AnchorState) {
        anchor.sequence = _sequence;
        return (orders.feedOf(address(this)), anchor, AnchorState.Final);
    }

    function verifyClaim(
        AepId,
        bytes calldata,
        bytes32,
        uint256,
        uint256,
        bytes32[] calldata
    ) external pure returns (bool) {
        return true;
    }

    // —— recipient and provider ——————————————————————————————————————————————————————————————————————————————

    function warp(uint256 duration) external {
        vm.warp(block.timestamp + _bound(duration, 1, duration % 5 == 0 ? 60 days : 2 days));
    }

    function fund(uint256 assets) external {
        assets = _bound(assets, 1, 1e12);
        token.mint(orders.accountOf(orders.recipientIdOf(_recipient)), assets);
        orders.collect(_recipient, token);
        owed += assets;
    }

    function deposit(uint256 assets) external {
        assets = _bound(assets, 1, 1e12);
        orders.deposit(token, address(this), assets);
        balance += assets;
    }

    function withdraw(uint256 assets) external {
        assets = _bound(assets, 0, 1e12);
        try orders.withdraw(token, assets) {
            if (assets > _free()) broken = "withdrew too much";
            balance -= assets;
        } catch {
            if (assets <= _free()) broken = "withdrawal blocked";
        }
    }

    function open(uint256 seed) external {
        Order memory order;
        order.recipientId = orders.recipientIdOf(_recipient);
        (order.asset, order.provider, order.amount) = (token, address(this), 1);
        order.assets = uint128(_bound(seed, 1, 1e12));
        order.payee = bytes32(_known.length);
        order.sendBy = uint40(block.timestamp + 1 + (seed % 5 days));
        order.answerBy = order.sendBy + 1 + uint40((seed >> 8) % 20 days);
        (uint8 v, bytes32 r, bytes32 s) = vm.sign(INITIATOR_KEY, OrderId.unwrap(orders.orderIdOf(order)));
        try orders.open(_recipient, order, abi.encodePacked(r, s, v)) {
            if (order.assets > owed) broken = "opened more than was owed";
            owed -= order.assets;
            opened += order.assets;
            _known.push(Known(order, OrderState.Open, false, false, 0, 0, 0));
        } catch {
            if (order.assets <= owed) broken = "opening blocked";
        }
    }

    function markSent(uint256 seed) external {
        if (_known.length == 0) return;
        Known storage one = _one(seed);
        uint256 assets = one.order.assets;
        bool may = one.state == OrderState.Open && block.timestamp < one.order.sendBy && assets <= _free();
        try orders.markSent(one.order) {
            if (!may) broken = "sent without a bond, too late or twice";
            balance -= assets;
            bonds += assets;
            (one.state, one.hasBond) = (OrderState.Sent, true);
            ++calls["sent"];
        } catch {
            if (may) broken = "sending blocked";
        }
    }

    function report(uint256 seed) external {
        if (_known.length == 0) return;
        Known storage one = _one(seed);
        bool may = one.state == OrderState.Sent && one.hasBond && !_isSilent(one);
        try orders.reportPaid(one.order) {
            if (!may) broken = "reported too late";
            one.isReported = true;
        } catch {
            if (may) broken = "report blocked";
        }
    }

    function giveBack(uint256 seed) external {
        if (_known.length == 0) return;
        Known storage one = _one(seed);
        bool may = _canReturn(one);
        try orders.giveBack(one.order) {
            if (!may) broken = "given back twice";
            _return(one, _isSilent(one));
        } catch {
            if (may) broken = "giving back blocked";
        }
    }

    function answer(uint256 seed) external {
        if (_known.length == 0) return;
        Known storage one = _one(seed);
        bool isPaid = seed % 4 != 0;
        bool may = isPaid ? one.state == OrderState.Sent : one.state != OrderState.Returned;
        Answer memory said;
        said.isPaid = isPaid;
        ++_sequence;
        try orders.answer(one.order, said) {
            if (!may) broken = "answered twice";
            if (!isPaid && one.state == OrderState.Paid && !one.hasBond) {
                (one.state, one.unpaid) = (OrderState.Returned, one.order.assets);
                debt += one.unpaid;
                return _repay(one);
            }
            if (!isPaid) return _return(one, one.isReported || _isSilent(one));
            if (_isSilent(one)) _lose(one);
            released += one.order.assets;
            if (one.hasBond) balance += one.order.assets;
            else bonds += one.order.assets;
            one.hasBond = true;
            ++one.payments;
            (one.state, one.releaseAt) = (OrderState.Paid, block.timestamp + RETURN_SECONDS);
            ++calls["paid"];
        } catch {
            if (may) broken = "answer blocked";
        }
    }

    function repay(uint256 seed) external {
        if (_known.length == 0) return;
        Known storage one = _one(seed);
        bool may = one.unpaid > 0 && balance > 0;
        try orders.repay(one.order) {
            if (!may) broken = "repaid without a debt or a balance";
            _repay(one);
        } catch {
            if (may) broken = "repayment blocked";
        }
    }

    /// @dev A provider that leaves: random amounts seldom empty its balance.
    function withdrawAll() external {
        uint256 assets = _free();
        orders.withdraw(token, assets);
        balance -= assets;
    }

    function releaseBond(uint256 seed) external {
        if (_known.length == 0) return;
        Known storage one = _one(seed);
        bool may = one.state == OrderState.Paid && one.hasBond && block.timestamp >= one.releaseAt;
        try orders.releaseBond(one.order) {
            if (!may) broken = "a bond left too early";
            one.hasBond = false;
            bonds -= one.order.assets;
            balance += one.order.assets;
            ++calls["released"];
        } catch {
            if (may) broken = "a free bond is kept";
        }
    }

    function takeBond(uint256 seed) external {
        if (_known.length == 0) return;
        Known storage one = _one(seed);
        bool may = one.hasBond && _isSilent(one);
        try orders.takeBond(one.order) {
            if (!may) broken = "took the bond of a provider that was not silent";
            _lose(one);
        } catch {
            if (may) broken = "a silent provider keeps its bond";
        }
    }

    // —— the books ———————————————————————————————————————————————————————————————————————————————————————————

    /// @notice Whether the contract says the same of each order, and none paid twice.
    function agrees() external view returns (bool) {
        for (uint256 i = 0; i < _known.length; ++i) {
            Known memory one = _known[i];
            (OrderState state, bool hasBond, , , ) = orders.progressOf(orders.orderIdOf(one.order));
            if (state != one.state || hasBond != one.hasBond || one.payments > 1) return false;
            if (orders.unpaidOf(orders.orderIdOf(one.order)) != one.unpaid) return false;
        }
        return true;
    }

    /// @dev The last few orders, so that some of them get far.
    function _one(uint256 seed) private view returns (Known storage) {
        uint256 count = _known.length;
        return _known[count - 1 - ((seed >> 16) % (count < 4 ? count : 4))];
    }

    function _isSilent(Known memory one) private view returns (bool) {
        return one.state == OrderState.Sent && !one.isReported && block.timestamp >= one.order.answerBy;
    }

    function _canReturn(Known memory one) private view returns (bool) {
        if (one.state == OrderState.Paid) return one.hasBond || _free() >= one.order.assets;
        return one.state == OrderState.Open || one.state == OrderState.Sent;
    }

    function _return(Known storage one, bool isAtFault) private {
        uint256 assets = one.order.assets;
        if (one.state == OrderState.Paid) {
            if (one.hasBond) bonds -= assets;
            else balance -= assets;
        } else {
            returned += assets;
            if (one.hasBond && isAtFault) {
                _lose(one);
            } else if (one.hasBond) {
                bonds -= assets;
                balance += assets;
            }
        }
        owed += assets;
        (one.state, one.hasBond) = (OrderState.Returned, false);
        ++calls["returned"];
    }

    function _free() private view returns (uint256) {
        return balance > debt ? balance - debt : 0;
    }

    function _repay(Known storage one) private {
        uint256 assets = one.unpaid < balance ? one.unpaid : balance;
        one.unpaid -= assets;
        debt -= assets;
        balance -= assets;
        owed += assets;
    }

    function _lose(Known storage one) private {
        if (!one.hasBond) return;
        one.hasBond = false;
        bonds -= one.order.assets;
        lost += one.order.assets;
        ++calls["lost"];
    }
}
