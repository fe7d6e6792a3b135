// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {Test} from "@chainlink/contracts/src/v0.8/vendor/forge-std/src/Test.sol";
import {AccessManager} from "@openzeppelin/contracts/access/manager/AccessManager.sol";

import {DisputeBond} from "../../../contracts/evidence/DisputeBond.sol";
import {EvidenceRegistry} from "../../../contracts/evidence/EvidenceRegistry.sol";
import {AepId, FeedId} from "../../../contracts/evidence/IEvidenceRegistry.sol";
import {EvidenceBonds} from "../../../contracts/staking/EvidenceBonds.sol";
import {CommitteeId, IndexClaim, SignedReport} from "../../../contracts/staking/IOperatorBonds.sol";
import {BondSettings} from "../../../contracts/staking/IOperatorBonds.sol";
import {TestCommonsInflow} from "../../mocks/TestCommonsInflow.sol";
import {TestHarmedCovers} from "../../mocks/TestHarmedCovers.sol";
import {TestStablecoin} from "../../mocks/TestStablecoin.sol";

/// @notice The life of a committee of four, again and again: some of them lie, alone or as a quorum; friends of theirs accuse in the order that
/// helps them, and dispute lies for the reward; payers try to leave early; strangers accuse who told the truth. In the end somebody proves
/// every lie, and each harmed cover is reported. Then the money must be where a few lines of arithmetic say.
/// @dev A fuzz run has two histories. The deep profile runs 10,000.
contract EvidenceBondsHistories is Test {
    uint256 private constant MEMBERS = 4;
    uint256 private constant SIZE = 1_000_003;
    uint256 private constant REWARD = 100_000;
    FeedId private constant FEED = FeedId.wrap(keccak256("feed"));

    struct Lie {
        AepId aepId;
        bytes content;
        uint256 signers; // bit i: member i
        uint32 sequence;
        bool isAnchored;
        bool isDisputed;
    }

    EvidenceRegistry private registry;
    EvidenceBonds private bonds;
    DisputeBond private disputes;
    TestStablecoin private token;
    TestHarmedCovers private book;
    TestCommonsInflow private commons;
    uint256[] private keys; // in order of their addresses

    uint256 private random;
    uint32 private version;
    CommitteeId private id;
    uint256 private number;
    uint32 private sequence;
    uint256 private coverCount;
    uint256 private dust;
    // of the history that runs
    uint256 private liars;
    uint256 private guilty; // who signed a lie that was proved
    Lie[] private lies;
    uint256[] private covers;

    function setUp() public {
        vm.warp(1_500_000_000);
        AccessManager authority = new AccessManager(address(this));
        registry = new EvidenceRegistry(address(authority), 2 days);
        token = new TestStablecoin("Test Dollar", "TUSD", 6);
        book = new TestHarmedCovers(token);
        commons = new TestCommonsInflow();
        address[] memory books = new address[](1);
        books[0] = address(book);
        BondSettings memory settings = BondSettings(token, SIZE, REWARD, 30 days);
        bonds = new EvidenceBonds(address(authority), registry, settings, commons, books);
        bytes4[] memory its = new bytes4[](3);
        (its[0], its[1]) = (registry.announceConfiguration.selector, registry.setClosed.selector);
        its[2] = registry.voidMisstated.selector;
        authority.setTargetFunctionRole(address(registry), its, 1);
        authority.grantRole(1, address(bonds), 0);
        disputes = new DisputeBond(registry, token, 1, address(commons));
        its = new bytes4[](2);
        (its[0], its[1]) = (registry.dispute.selector, registry.disputeBriefly.selector);
        authority.setTargetFunctionRole(address(registry), its, 2);
        authority.grantRole(2, address(disputes), 0);
        for (uint256 i = 0; i < MEMBERS; ++i) keys.push(uint256(keccak256(abi.encode("member", i))));
        for (uint256 i = 0; i < MEMBERS; ++i)
            for (uint256 j = i + 1; j < MEMBERS; ++j)
                if (vm.addr(keys[j]) < vm.addr(keys[i])) (keys[i], keys[j]) = (keys[j], keys[i]);
        token.mint(address(this), 1e30);
        token.approve(address(bonds), type(uint256).max);
        token.approve(address(disputes), type(uint256).max);
        startNext();
    }

    function testFuzz_onlyLiarsPay_andTheHarmedArePaidFirstAndInProportion(uint256 seed) public {
        random = seed;
        for (uint256 i = 0; i < 2; ++i) history();
    }

    /// @dev Histories in which nothing happens would pass as well.
    function test_historiesHaveLiesThatHarmAndBondsThatAreNotEnough() public {
        (uint256 harmful, uint256 short) = (0, 0);
        for (uint256 i = 0; i < 40; ++i) {
            random = uint256(keccak256(abi.encode("history", i)));
            uint256 before = coverCount;
            history();
            if (coverCount == before) continue;
            ++harmful;
            (uint256 lost, ) = lossesOf();
            if (lost > count(guilty) * (SIZE - REWARD)) ++short;
        }
        assertGt(harmful, 8);
        assertGt(short, 2);
    }

    function history() private {
        delete lies;
        delete covers;
        (guilty, liars) = (0, next(3) == 0 ? next(16) : 7 << next(2)); // a quorum, more often than not
        for (uint256 i = 0; i < 14; ++i) {
            uint256 what = next(9);
            if (what < 2) lie();
            else if (what < 4) accuseSome();
            else if (what == 4) wait();
            else if (what == 5) leaveEarly();
            else if (what == 6) accuseHonest();
            else if (what == 7) disputeSome();
            else if (covers.length > 0) report(covers[next(covers.length)]);
        }
        CommitteeId ended = id;
        uint32 its = version;
        startNext();
        // somebody proves each lie while that is possible, and reports each cover
        vm.warp(latest(block.timestamp, bonds.freeAt(its)));
        for (uint256 i = 0; i < lies.length; ++i) accuse(lies[i], its, lies[i].signers);
        vm.warp(latest(block.timestamp, bonds.closesAt(its)));
        for (uint256 i = 0; i < covers.length; ++i) report(covers[i]);
        vm.warp(bonds.closesAt(its));
        settle(ended, its);
    }

    // —— what people do ——————————————————————————————————————————————————————————————————————————————————————

    /// @dev Some liars sign a report that says 0 where the pack says something else. A quorum anchors it, and covers rest on it.
    function lie() private {
        uint256 signers = next(2) == 0 ? liars : liars & next(16);
        if (signers == 0) return;
        Lie storage made = lies.push();
        made.sequence = ++sequence;
        made.content = abi.encodePacked(
            FEED,
            int64(640),
            uint64(1_400_000_000),
            uint64(1_400_086_400),
            uint8(3),
            uint8(0)
        );
        // a pack of nothing but its index claim
        made.aepId = AepId.wrap(sha256(bytes.concat(hex"00", bytes32(uint256(made.sequence)), made.content)));
        made.signers = signers;
        if (count(signers) < 3) return;
        if (count(signers) == 4) signers = 7; // the registry takes exactly a quorum
        SignedReport memory report_ = reportOf(made, version, signers, 0);
        bytes memory all = report_.signatures;
        for (uint256 i = 0; i < MEMBERS; ++i)
            if ((signers >> i) & 1 == 0) all = bytes.concat(all, bytes20(vm.addr(keys[i])));
        bytes32 header = report_.header | bytes32(signers);
        try registry.anchor(FEED, made.aepId, report_.receiptsRoot, header, all) {
            made.isAnchored = true;
        } catch {
            assertGt(count(guilty), 1, "only a committee that lost too many bonds is stopped");
            return;
        }
        for (uint256 i = next(4); i > 0; --i) {
            uint256 coverId = ++coverCount;
            bool isOfPool = next(4) == 0;
            uint256 assets = 1 + next(next(2) == 0 ? 1_000 : 3 * SIZE);
            (uint256 due, uint256 paid) = isOfPool ? (uint256(5), 5 + assets) : (5 + assets, uint256(5));
            book.set(coverId, holderOf(coverId), made.aepId, due, paid);
            covers.push(coverId);
        }
    }

    /// @dev A friend of the liars, or anybody else, accuses some signers of some lie.
    function accuseSome() private {
        if (lies.length == 0) return;
        Lie storage one = lies[next(lies.length)];
        accuse(one, version, one.signers & (1 + next(15)));
    }

    function accuse(Lie storage one, uint32 its, uint256 signers) private {
        if (signers == 0) return;
        IndexClaim memory claim = IndexClaim(one.content, bytes32(uint256(one.sequence)), 0, 1, new bytes32[](0));
        try bonds.accuseMisstatement(reportOf(one, its, signers, 0), claim) {
            guilty |= signers;
        } catch (bytes memory reason) {
            assertEq(bytes4(reason), bytes4(keccak256("Bonds_NothingToSlash()")));
            assertEq(guilty & signers, signers, "nobody who signed a lie is spared");
        }
    }

    /// @dev Who signed what the pack says cannot be accused, whatever others made of the same pack.
    function accuseHonest() private {
        if (lies.length == 0) return;
        Lie storage one = lies[next(lies.length)];
        IndexClaim memory claim = IndexClaim(one.content, bytes32(uint256(one.sequence)), 0, 1, new bytes32[](0));
        SignedReport memory truth = reportOf(one, version, 1 << next(MEMBERS), 640);
        vm.expectRevert();
        bonds.accuseMisstatement(truth, claim);
    }

    function disputeSome() private {
        if (lies.length == 0) return;
        Lie storage one = lies[next(lies.length)];
        if (!one.isAnchored) return;
        try disputes.dispute(one.aepId, 0) {
            one.isDisputed = true;
        } catch {} // it is final, void, or disputed already
    }

    /// @dev A committee that was closed has some time left for the proofs.
    function wait() private {
        uint256 to = block.timestamp + 1 + next(5 days);
        if (to + 3 days < bonds.freeAt(version)) vm.warp(to);
    }

    function leaveEarly() private {
        address member = vm.addr(keys[next(MEMBERS)]);
        try bonds.giveNotice(id, member) {} catch {} // a lost bond has no notice
        vm.expectRevert();
        bonds.withdraw(id, member);
    }

    function report(uint256 coverId) private {
        (, AepId aepId, , ) = book.coverOf(coverId);
        bool isProved = bonds.isFalse(aepId);
        try bonds.reportHarm(aepId, address(book), coverId, "") {
            assertTrue(isProved);
        } catch {
            assertFalse(isProved, "the harmed are heard");
        }
    }

    // —— what must come out —————————————————————————————————————————————————————————————————————————————————

    function settle(CommitteeId ended, uint32 its) private {
        uint256 pot = count(guilty) * (SIZE - REWARD) - rewardDisputers() * REWARD;
        (uint256 coverLosses, uint256 poolLosses) = lossesOf();
        uint256 forCovers = pot < coverLosses ? pot : coverLosses;
        uint256 forPools = pot - forCovers < poolLosses ? pot - forCovers : poolLosses;
        bonds.divide(its);
        uint256 paid;
        for (uint256 i = 0; i < covers.length; ++i) {
            uint256 coverId = covers[next(2) == 0 ? i : covers.length - 1 - i]; // in any order
            payOnce(coverId);
        }
        for (uint256 i = 0; i < covers.length; ++i) {
            payOnce(covers[i]);
            (address holder, , uint256 due, uint256 got) = book.coverOf(covers[i]);
            if (due < got) continue;
            uint256 expected = ((due - got) * forCovers) / coverLosses;
            assertEq(token.balanceOf(holder), expected, "each holder gets the same part of the loss");
            paid += expected;
        }
        uint256 before = token.balanceOf(address(commons));
        uint256 rest = pot - forCovers - forPools;
        if (rest > 0) bonds.payCommons(its);
        assertEq(token.balanceOf(address(commons)) - before, rest, "the commons get what nobody lost");
        for (uint256 i = 0; i < MEMBERS; ++i) {
            if ((guilty >> i) & 1 == 1) continue;
            uint256 had = token.balanceOf(address(this));
            bonds.withdraw(ended, vm.addr(keys[i]));
            assertEq(token.balanceOf(address(this)) - had, SIZE, "an honest member gets the whole bond back");
        }
        assertEq(guilty & ~liars, 0, "only liars pay");
        // what is left: the bonds of the next committee, and less than a unit for each cover
        dust += covers.length;
        assertGe(token.balanceOf(address(bonds)), MEMBERS * SIZE);
        assertLe(token.balanceOf(address(bonds)), MEMBERS * SIZE + dust);
    }

    /// @return rewarded lost bonds; each rewards one dispute
    function rewardDisputers() private returns (uint256 rewarded) {
        for (uint256 i = 0; i < lies.length; ++i) {
            uint256 left = count(guilty) - rewarded;
            uint256 expected =
                !lies[i].isDisputed
                    ? 0
                    : left < 3
                        ? left
                        : 3; // one for each of a quorum
            uint256 had = token.balanceOf(address(this));
            try bonds.rewardDisputer(disputes, lies[i].aepId) {} catch {}
            assertEq(token.balanceOf(address(this)) - had, expected * REWARD, "disputers get their reward");
            rewarded += expected;
        }
    }

    function payOnce(uint256 coverId) private {
        bool isPaid = bonds.harmOf(address(book), coverId).isPaid;
        try bonds.compensate(address(book), coverId) {
            assertFalse(isPaid, "paid twice");
        } catch {
            assertTrue(isPaid, "not paid");
        }
    }

    function lossesOf() private view returns (uint256 ofCovers, uint256 ofPools) {
        for (uint256 i = 0; i < covers.length; ++i) {
            (, , uint256 due, uint256 paid) = book.coverOf(covers[i]);
            if (due > paid) ofCovers += due - paid;
            else ofPools += paid - due;
        }
    }

    // —— helpers —————————————————————————————————————————————————————————————————————————————————————————————

    /// @dev The same four people, with new bonds.
    function startNext() private {
        address[] memory operators = new address[](MEMBERS);
        for (uint256 i = 0; i < MEMBERS; ++i) operators[i] = vm.addr(keys[i]);
        id = bonds.committeeIdOf(operators, new bytes32[](MEMBERS), 3, ++number);
        for (uint256 i = 0; i < MEMBERS; ++i) bonds.post(id, operators[i]);
        uint40 activeFrom = uint40(block.timestamp) + 2 days;
        version = bonds.announce(operators, new bytes32[](MEMBERS), 3, number, activeFrom);
        vm.warp(activeFrom);
    }

    function reportOf(
        Lie storage one,
        uint32 its,
        uint256 signers,
        int64 value
    ) private view returns (SignedReport memory made) {
        uint256 head =
            (uint256(uint64(value)) << 192) | (uint256(1_400_000_000) << 152) | (uint256(1_400_086_400) << 112);
        head |= (uint256(one.sequence) << 80) | (uint256(3) << 72) | (uint256(its) << 32);
        made = SignedReport(FEED, one.aepId, bytes32(uint256(1)), bytes32(head), "");
        bytes32 digest = registry.reportDigest(FEED, one.aepId, made.receiptsRoot, made.header);
        for (uint256 i = 0; i < MEMBERS; ++i) {
            if ((signers >> i) & 1 == 0) continue;
            (uint8 v, bytes32 r, bytes32 s) = vm.sign(keys[i], digest);
            made.signatures = bytes.concat(made.signatures, r, s | bytes32(uint256(v - 27) << 255));
        }
    }

    /// @dev A random time from `from` on, before `end`.
    function latest(uint256 from, uint256 end) private returns (uint256) {
        return next(2) == 0 ? end - 1 : from + next(end - from);
    }

    function holderOf(uint256 coverId) private pure returns (address) {
        return address(uint160(uint256(keccak256(abi.encode("holder", coverId)))));
    }

    function count(uint256 bits) private pure returns (uint256 ones) {
        for (; bits != 0; bits &= bits - 1) ++ones;
    }

    function next(uint256 below) private returns (uint256) {
        random = uint256(keccak256(abi.encode(random)));
        return random % below;
    }
}
