# Stage image: the image of your node. The build context has the directories app, lib and data.
