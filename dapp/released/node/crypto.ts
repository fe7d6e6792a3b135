export * from '@nexus/lib/browser/crypto'
