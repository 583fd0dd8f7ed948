FROM node:22-slim
WORKDIR /shop
COPY package.json package-lock.json ./
RUN npm ci
# compose.yaml mounts cards.js, so that the tutorial can edit it without a new image.
COPY app.js stores.js worker.js ./
USER node
CMD ["node", "app.js"]
