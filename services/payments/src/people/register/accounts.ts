/** Where a vault keeps the accounts that it gave out. */
import { existsSync, readdirSync } from 'node:fs'
import path from 'node:path'
import type { Hex } from '@nexus/kit/canonical'
import type { Store } from '@nexus/runtime/database/sqlite'
import { replacePrivateFile } from '../../store/key-file.ts'
import type { MemberList, VaultAccounts } from '../vault/types.ts'

const fileName = ({ root, initiator, approver }: MemberList): string => `list-${root}-${initiator}-${approver}`

/** An empty file for each list. */
export const listFiles = (folder: string): VaultAccounts => ({
  lists: () =>
    (existsSync(folder) ? readdirSync(folder) : []).flatMap((name): MemberList[] => {
      const [, root, initiator, approver] = /^list-0x(\w{64})-0x(\w{40})-0x(\w{40})$/.exec(name) ?? []
      return root ? [{ root: `0x${root}`, initiator: `0x${initiator}`, approver: `0x${approver}` }] : []
    }),
  keepList: list => replacePrivateFile(path.join(folder, fileName(list)), ''),
})

export function keepOwner(store: Store, recipientKey: Hex): void {
  store.run('INSERT OR IGNORE INTO account_owners (personKey) VALUES (?)', recipientKey)
}

/** A list is noted in the book and in the vault's folder, so a restore of either loses none. */
export function bookAccounts(connect: () => Store, folder: string): VaultAccounts {
  const files = listFiles(folder)
  return {
    lists() {
      const all = [...connect().all<MemberList>('SELECT * FROM member_lists ORDER BY root'), ...files.lists()]
      return [...new Map(all.map(list => [fileName(list), list])).values()]
    },
    keepList(list) {
      const sql = 'INSERT OR IGNORE INTO member_lists (root, initiator, approver) VALUES (?, ?, ?)'
      connect().run(sql, list.root, list.initiator, list.approver)
      files.keepList(list)
    },
    keepOwners: keys =>
      connect().atomically(() => {
        for (const key of keys) keepOwner(connect(), key)
      }),
  }
}
