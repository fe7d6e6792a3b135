export * from '@nexus/cover/design/feed-source'
