export * from '@nexus/kit/durable'
