// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

/// @notice Functions that only some books of covers, and their products, have.
interface IOptionalBook {
    function paidDuringDispute(uint256 coverId) external view returns (uint256 assets);
    function products() external view returns (address);
    function setBonds(address bonds, address book) external;
}

/// @title Calls that earlier books do not know
/// @dev A missing function and a call that ran out of gas both revert without data, and the caller chooses the gas. A missing function
/// uses almost none. Running out leaves a 64th for each level of calls. So a failure that used half of the gas is never taken for an answer.
library OptionalBookCalls {
    /// @notice The book failed to answer, or the transaction has too little gas.
    error Bonds_BookFailed(address book);

    /// @notice Returns what a cover was paid on disputed evidence, or 0 if its book never pays on such evidence.
    function paidDuringDispute(address book, uint256 coverId) internal view returns (uint256) {
        uint256 gasBefore = gasleft();
        try IOptionalBook(book).paidDuringDispute(coverId) returns (uint256 assets) {
            return assets;
        } catch (bytes memory reason) {
            if (reason.length != 0) revert Bonds_BookFailed(book);
            _requireGasLeft(book, gasBefore);
            return 0;
        }
    }

    /// @notice Tells the book's products which contract knows false evidence. A refusal is ignored: books are fixed at deployment, so
    /// one that refuses would block every committee.
    function introduceBonds(address book) internal {
        uint256 gasBefore = gasleft();
        // solhint-disable avoid-low-level-calls
        (bool isDone, bytes memory answer) = book.staticcall(abi.encodeCall(IOptionalBook.products, ()));
        if (isDone && answer.length == 32) {
            address products = abi.decode(answer, (address));
            (isDone, ) = products.call(abi.encodeCall(IOptionalBook.setBonds, (address(this), book)));
        }
        // solhint-enable avoid-low-level-calls
        if (!isDone) _requireGasLeft(book, gasBefore);
    }

    function _requireGasLeft(address book, uint256 gasBefore) private view {
        if (gasleft() < gasBefore / 2) revert Bonds_BookFailed(book);
    }
}
