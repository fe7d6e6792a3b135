export * from '@nexus/lib/revert-messages'
